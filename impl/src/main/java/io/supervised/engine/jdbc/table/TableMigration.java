package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Indexes the rows of a cluster while it serves: adds the columns of {@link RowIndex}, fills them, creates the indexes, and inserts a marker row.
 * Each step can be repeated and changes no entry, so a migration that was interrupted starts again and skips what is done.
 *
 * <p>The marker has row format 2, which keeps earlier releases from starting on the table and writing rows without the columns. Thread-safe.
 */
final class TableMigration {

  private static final int PAGE = 512;
  private static final int ROWS_PER_WRITE = 64;

  /** MariaDB's default packet has 16 MiB, and a driver may double the bytes when it escapes them. */
  private static final int BYTES_PER_WRITE = 2 << 20;

  private static final Duration STEP_LIMIT = Duration.ofMinutes(1);
  private static final Duration INDEX_LIMIT = Duration.ofHours(6);

  /** Each node looks for the columns once a second. By this time, all of them write the columns. */
  static final Duration SETTLING = Duration.ofSeconds(3);

  private final EntryTable table;
  private final TransactionRunner transactions;
  private final Duration settling;
  private final StoreBackoff retries = new StoreBackoff(StoreBackoff.MIGRATION);
  private volatile boolean complete;
  private volatile boolean marked;

  // confined to the caller of runIfDue
  private String cursor = "";
  private long indexedRows;
  private boolean reported;

  TableMigration(EntryTable table, TransactionRunner transactions, Duration settling) {
    this.settling = settling;
    this.table = table;
    this.transactions = transactions;
  }

  /** Stays true, because the data grid may have dropped entries since. If the marker is lost, the migration runs again. */
  boolean isComplete() {
    return complete;
  }

  /** Notes whether some rows, by id, include the marker. */
  void observe(Map<String, byte[]> contents) {
    marked = table.hasMarker(contents);
    if (marked) {
      complete = true;
    }
  }

  /** Blocks until the migration is complete, has failed, or is no longer this node's task. A failed one is retried with backoff. */
  void runIfDue(BooleanSupplier responsible) {
    if (marked || !responsible.getAsBoolean()) {
      cursor = ""; // earlier releases may write meanwhile
    } else if (retries.nanosUntilDue() <= 0) {
      try {
        run(responsible);
        retries.reset();
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      } catch (Exception failed) {
        retries.failed();
        if (retries.isPersistent() && !reported) {
          reported = true;
          StoreLog.LOG.notMigrated(FailureText.of(failed));
        }
      }
    }
  }

  private void run(BooleanSupplier responsible) throws Exception {

    transactions.autoCommitting(STEP_LIMIT, connection -> {
      EntryIndexes.addColumns(connection);
      table.detectColumns(connection);
      return true;
    });
    Thread.sleep(settling.toMillis());
    if (marked) { // by the previous leader, or a slow check had missed the marker
      return;
    }
    while (transactions.autoCommitting(STEP_LIMIT, this::indexPage)) {
      if (!responsible.getAsBoolean()) {
        return;
      }
    }
    transactions.autoCommitting(INDEX_LIMIT, connection -> {
      EntryIndexes.create(connection);
      return true;
    });
    if (responsible.getAsBoolean()) {
      observe(transactions.autoCommitting(STEP_LIMIT, table::insertMarker));
      cursor = "";
      StoreLog.LOG.migrated(indexedRows);
    }
  }

  /** Pages by the primary key alone, so that the plan does not depend on statistics of the new columns. Returns false after the last page. */
  boolean indexPage(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    String id = dialect.comparable("id");
    List<String> ids = Statements.texts(
        connection,
        "SELECT id FROM supervised_entry WHERE " + id + " > " + dialect.comparable("?")
            + " ORDER BY " + id + dialect.limit(PAGE),
        cursor.isEmpty() ? "-" : cursor); // Oracle takes an empty text for null
    indexedRows += reindex(connection, ids);
    if (ids.size() == PAGE) {
      cursor = ids.get(PAGE - 1);
    }
    return ids.size() == PAGE;
  }

  /** Fills the columns of those rows whose columns are stale, and returns their number. A concurrent write is never overwritten. */
  int reindex(Connection connection, List<String> ids) throws SQLException {
    Map<String, Long> stale = table.stale(connection, ids);
    RowStatements statements = RowStatements.own(table, connection);
    for (List<String> batch : EntryTable.batches(stale, ROWS_PER_WRITE, BYTES_PER_WRITE)) {
      List<String> remaining = batch;
      while (!rewrite(statements, remaining)) {
        remaining = List.copyOf(table.stale(connection, remaining).keySet());
      }
    }
    return stale.size();
  }

  private boolean rewrite(RowStatements statements, List<String> ids) throws SQLException {
    List<Row> rows = new ArrayList<>();
    Map<String, String> expected = new HashMap<>();
    EntryTable.byId(statements.connection, "id, newness, content", ids, "", found -> {
      Map.Entry<String, byte[]> entry = table.decode(found.getString(1), found.getBytes(3));
      EntryChange unchanged = EntryChange.write(entry.getKey(), entry.getValue());
      rows.add(new Row(found.getString(1), found.getString(2), unchanged));
      expected.put(found.getString(1), found.getString(2));
    });
    rows.sort(Comparator.comparing(Row::id)); // all nodes lock rows in the same order
    // A statement that waits for one row keeps its other rows locked, so a locked row goes alone.
    Set<String> free = statements.unlocked(rows);
    boolean applied =
        statements.apply(rows.stream().filter(row -> free.contains(row.id())).toList(), expected);
    for (Row row : rows) {
      applied &= free.contains(row.id()) || statements.apply(List.of(row), expected);
    }
    return applied;
  }
}
