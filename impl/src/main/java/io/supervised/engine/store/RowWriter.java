package io.supervised.engine.store;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.store.EntryTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes a batch of rows in one transaction, by compare-and-set. Java decides which entry is newer and SQL only tests for equality, so the result
 * does not depend on the collation. Rows that this node wrote recently need no query. Thread-safe.
 */
final class RowWriter {

  private static final int CACHED_ROWS = 10_000;
  private static final int ATTEMPTS = 3;

  private final EntryTable table;
  private final Runnable rowsLost;
  private final Map<String, String> lastSeen = LruMap.withCapacity(CACHED_ROWS);

  /**
   * Creates a writer.
   *
   * @param rowsLost runs when a row has disappeared or become older, as after a failover of the database
   */
  RowWriter(EntryTable table, Runnable rowsLost) {
    this.table = table;
    this.rowsLost = rowsLost;
  }

  /** As {@link StoreBackend#write}. */
  Map<String, String> write(Connection connection, List<Change> changes) throws SQLException {
    // all nodes lock rows in the same order
    List<Row> rows =
        changes.stream().map(table::row).sorted(Comparator.comparing(Row::id)).toList();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Map<String, String> stored = stored(connection, rows, attempt == 0);
      if (apply(connection, rows, stored)) {
        connection.commit();
        return committed(rows, stored);
      }
      connection.rollback();
    }
    throw new SQLException("the database left a row unchanged in " + ATTEMPTS + " attempts");
  }

  private Map<String, String> stored(Connection connection, List<Row> rows, boolean useCache)
      throws SQLException {
    Map<String, String> stored = new HashMap<>();
    List<Row> unknown = new ArrayList<>();
    for (Row row : rows) {
      String cached = lastSeen.get(row.id());
      if (useCache && cached != null && cached.compareTo(row.newness()) <= 0) {
        stored.put(row.id(), cached);
      } else {
        unknown.add(row);
      }
    }
    stored.putAll(table.newness(connection, unknown));
    for (Row row : unknown) {
      String cached = lastSeen.remove(row.id());
      if (cached != null && cached.compareTo(stored.getOrDefault(row.id(), "")) > 0) {
        rowsLost.run();
      }
    }
    return stored;
  }

  /** Returns false if another transaction has changed one of the rows. */
  private boolean apply(Connection connection, List<Row> rows, Map<String, String> stored)
      throws SQLException {
    List<Row> due = rows.stream().filter(row -> replaces(row, stored)).toList();
    List<Row> inserts = new ArrayList<>();
    List<Row> updates = new ArrayList<>();
    List<Row> deletes = new ArrayList<>();
    for (Row row : due) {
      if (stored.containsKey(row.id())) {
        (row.change().removal() ? deletes : updates).add(row);
      } else if (!row.change().removal()) {
        inserts.add(row);
      }
    }
    boolean counted = table.update(connection, updates, stored);
    counted &= table.insert(connection, inserts);
    counted &= table.delete(connection, deletes, stored);
    if (counted) {
      return true;
    }
    Map<String, String> now = table.newness(connection, due); // some drivers report no counts
    return due.stream()
        .allMatch(row ->
            Objects.equals(now.get(row.id()), row.change().removal() ? null : row.newness()));
  }

  private static boolean replaces(Row row, Map<String, String> stored) {
    return row.newness().compareTo(stored.getOrDefault(row.id(), "")) >= 0;
  }

  private Map<String, String> committed(List<Row> rows, Map<String, String> stored) {
    Map<String, String> later = new HashMap<>();
    for (Row row : rows) {
      if (row.change().removal()) {
        lastSeen.remove(row.id());
      } else if (replaces(row, stored)) {
        lastSeen.put(row.id(), row.newness());
      } else {
        String newer = requireNonNull(stored.get(row.id()));
        lastSeen.put(row.id(), newer);
        // otherwise this holder has written it, or it is a decision of a previous holder
        if (writingGrant(newer).compareTo(writingGrant(row.newness())) > 0) {
          later.put(row.change().key(), newer);
        }
      }
    }
    return later;
  }

  /** The second half of a newness is the version of the write: a grant, then a sequence number. */
  private static String writingGrant(String newness) {
    int half = newness.length() / 2;
    return newness.substring(half, Math.max(half, newness.length() - 2 * Long.BYTES));
  }
}
