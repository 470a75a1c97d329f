package io.supervised.engine.registry.store.query;

import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.registry.store.table.EntryTable;
import io.supervised.engine.registry.store.table.StateTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sets of fields for which states have been indexed, which are reserved rows of the {@link IndexTable}. Their ids are random, so that no state
 * counts as indexed after the table was emptied. Thread-safe.
 */
final class IndexDefinitions {
  /** Begins the term of a definition. It is below all hexadecimal digits, with which the other terms begin. */
  private static final String MARK = "#";

  private volatile SortedMap<String, Set<String>> byId = new TreeMap<>();

  void load(Connection connection) throws SQLException {
    SortedMap<String, Set<String>> loaded = new TreeMap<>();
    EntryTable.query(
        connection,
        "SELECT state_id, term FROM supervised_index WHERE term >= ? AND term < ?",
        List.of(StateTerms.bytes(MARK), StateTerms.bytes("0")),
        row -> loaded
            .computeIfAbsent(row.getString(1), id -> new HashSet<>())
            .add(StateTerms.key(row.getBytes(2)).substring(MARK.length())));
    byId = loaded;
  }

  /** The id of a set of signatures; {@link StateTerms#NO_FIELDS} unless it is registered. */
  String idOf(Set<String> fields) {
    for (Map.Entry<String, Set<String>> each : byId.entrySet()) {
      if (each.getValue().equals(fields)) {
        return each.getKey();
      }
    }
    return StateTerms.NO_FIELDS;
  }

  /** As {@link #idOf}, after adding the set if it is missing. The connection must be in auto-commit mode. */
  String register(Connection connection, Set<String> fields) throws SQLException {
    if (idOf(fields).equals(StateTerms.NO_FIELDS)) {
      String id = IndexKeys.hash(UUID.randomUUID().toString(), Long.BYTES);
      List<Object> values = new ArrayList<>();
      fields.forEach(
          field -> values.addAll(List.of(id, StateTerms.bytes(MARK + field), new byte[0])));
      EntryTable.batch(
          connection,
          "INSERT INTO supervised_index (state_id, term, entity_id, entry_id) VALUES "
              + String.join(", ", Collections.nCopies(fields.size(), "(?, ?, ?, '-')")),
          List.of(values),
          row -> row);
      load(connection);
    }
    return idOf(fields);
  }

  /** Empty for an id that is null or unknown. */
  Set<String> fieldsOf(@Nullable String id) {
    return id == null ? Set.of() : byId.getOrDefault(id, Set.of());
  }

  /** The ids of the sets that include some fields, in ascending order. */
  List<String> covering(Set<String> fields) {
    List<String> ids = new ArrayList<>();
    byId.forEach((id, covered) -> {
      if (covered.containsAll(fields)) {
        ids.add(id);
      }
    });
    return ids;
  }
}
