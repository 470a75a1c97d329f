package io.supervised.engine.registry.store;

import io.supervised.engine.registry.store.JournalFormat.Origin;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Points out the data of other clusters to a cluster that starts empty, because a mistyped name would look like a healthy new cluster. */
final class OtherClusters {

  private static final int MAX_NAMES = 10;

  private OtherClusters() {}

  /** Reads the whole table, so only a cluster without rows does this. */
  static List<String> inTable(Connection connection) throws SQLException {
    List<String> names = new ArrayList<>();
    EntryTable.query(
        connection,
        "SELECT DISTINCT cluster_name FROM supervised_entry",
        List.of(),
        row -> names.add(row.getString(1)));
    names.removeIf(name -> name.startsWith("#")); // the nodes' own bookkeeping
    return names;
  }

  static void warn(Object store, Origin own, Collection<String> clusters) {
    List<String> others = clusters.stream()
        .filter(name -> !name.equals(own.cluster()))
        .sorted()
        .limit(MAX_NAMES)
        .toList();
    if (!others.isEmpty()) {
      StoreLog.LOG.onlyOtherClusters(own.cluster(), store, others);
    }
  }
}
