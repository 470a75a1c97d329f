package io.supervised.engine.jdbc.table;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.jdbc.BoundedTransactions;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.RowIndex.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes rows by compare-and-set on one borrowed connection. This class uses standard SQL in a transaction. Its subclasses use statements that
 * commit by themselves, so that a node which freezes holds no lock, and that wait only briefly for a locked row.
 */
sealed class RowStatements permits PostgreSqlStatements, MariaDbStatements {

  private static final Duration MAX_IDLE = Duration.ofSeconds(5);

  final EntryTable table;
  final Connection connection;

  RowStatements(EntryTable table, Connection connection) {
    this.table = table;
    this.connection = connection;
  }

  /** For a connection of the node's own, whose auto-commit mode it sets. */
  static RowStatements own(EntryTable table, Connection connection) throws SQLException {
    RowStatements statements = of(table, connection);
    connection.setAutoCommit(statements.getClass() != RowStatements.class);
    return statements;
  }

  static RowStatements of(EntryTable table, Connection connection) throws SQLException {
    return switch (Dialect.of(connection).rowWrites()) {
      case ARRAYS -> new PostgreSqlStatements(table, connection);
      case VALUE_LISTS -> new MariaDbStatements(table, connection);
      case BATCHES -> new RowStatements(table, connection);
    };
  }

  /**
   * Writes or deletes the rows that have the expected newness, and commits.
   *
   * @param expected by id; a row without a value must not exist
   * @return false if a row had another newness; the other rows may have been changed
   */
  final boolean apply(List<Row> rows, Map<String, String> expected) throws SQLException {
    if (rows.isEmpty()) {
      return true;
    }
    List<Row> writes = rows.stream().filter(row -> !row.change().removal()).toList();
    List<Row> deletes = rows.stream()
        .filter(row -> row.change().removal() && expected.containsKey(row.id()))
        .toList();
    boolean written = writes.isEmpty()
        || (writes.stream().anyMatch(Row::changesTerms)
            ? writeWithTerms(writes, expected)
            : write(writes, expected));
    boolean deleted = deletes.isEmpty() || delete(deletes, expected);
    // usually there are none, because the state was emptied before
    Statements.batch(
        connection,
        "DELETE FROM supervised_index WHERE state_id = ? AND NOT EXISTS (SELECT id FROM supervised_entry WHERE id = ?)",
        deletes.stream().filter(Row::changesTerms).toList(),
        row -> List.of(row.id(), row.id()));
    boolean applied = (written && deleted) || areApplied(rows);
    endTransaction(applied);
    if (written && applied) {
      table.terms().ifPresent(terms -> terms.written(writes));
    }
    return applied;
  }

  /** As {@link #write}, together with the terms that have changed. */
  boolean writeWithTerms(List<Row> rows, Map<String, String> expected) throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    endTransaction(false); // the terms must not be read from an earlier snapshot
    connection.setAutoCommit(false);
    try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
      var _ = bounded.begin(MAX_IDLE); // another connection only for PostgreSQL
      boolean counted = write(rows, expected);
      if (!counted && !areApplied(rows)) {
        return false;
      }
      Map<String, StateTerms> changed = new HashMap<>();
      List<Row> written = counted ? rows : writeAgainSingly(rows, expected);
      for (Row row : written) {
        if (row.changesTerms()) {
          changed.put(row.id(), requireNonNull(row.terms()));
        }
      }
      StateTerms.write(connection, changed, id -> true);
      connection.commit();
      return written.size() == rows.size();
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  /**
   * Returns the rows that this transaction writes, if the counts of a batch have not shown them. Another node may have
   * written the same state, with the terms of its own release.
   */
  private List<Row> writeAgainSingly(List<Row> rows, Map<String, String> expected)
      throws SQLException {
    connection.rollback();
    List<Row> written = new ArrayList<>();
    for (Row row : rows) {
      String replaced = expected.get(row.id());
      if (replaced == null ? insert(List.of(row)) : updateOne(row, replaced)) {
        written.add(row);
      }
    }
    return written;
  }

  /** A query in the transaction of {@link #insertIf}. */
  interface Condition {
    boolean holds() throws SQLException;
  }

  /** Inserts rows in a transaction of their own, and commits only if a condition holds afterwards. Returns whether it has committed. */
  final boolean insertIf(List<Row> rows, Condition condition) throws SQLException {
    if (rows.isEmpty()) {
      return true;
    }
    boolean autoCommit = connection.getAutoCommit();
    endTransaction(false); // the condition must not read from an earlier snapshot
    connection.setAutoCommit(false);
    try {
      boolean inserted = (write(rows, Map.of()) || areApplied(rows)) && condition.holds();
      endTransaction(inserted);
      return inserted;
    } finally {
      endTransaction(false);
      connection.setAutoCommit(autoCommit);
    }
  }

  /** Some drivers report no counts, and another node may have written the same entry. */
  private boolean areApplied(List<Row> rows) throws SQLException {
    Map<String, String> now = table.newness(connection, rows);
    return rows.stream()
        .allMatch(row ->
            Objects.equals(now.get(row.id()), row.change().removal() ? null : row.newness()));
  }

  private void endTransaction(boolean commit) throws SQLException {
    if (connection.getAutoCommit()) {
      return;
    } else if (commit) {
      connection.commit();
    } else {
      connection.rollback();
    }
  }

  /** As {@link #apply} for one row, which another node may insert at the same time. */
  final boolean replace(Row row, @Nullable String expected) throws SQLException {
    try {
      return apply(List.of(row), expected == null ? Map.of() : Map.of(row.id(), expected));
    } catch (SQLException failed) {
      endTransaction(false);
      if (expected != null || table.newness(connection, List.of(row)).isEmpty()) {
        throw failed;
      }
      return false;
    }
  }

  /** Returns whether the driver reports that all rows were written. */
  boolean write(List<Row> rows, Map<String, String> expected) throws SQLException {
    boolean counted = update(existing(rows, expected, true), expected);
    counted &= insert(existing(rows, expected, false));
    return counted;
  }

  private static List<Row> existing(List<Row> rows, Map<String, String> expected, boolean exists) {
    return rows.stream().filter(row -> expected.containsKey(row.id()) == exists).toList();
  }

  /** Replaces the rows that have the expected newness; returns whether the driver reports that all had. */
  boolean update(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Column> columns = table.columns();
    return Statements.batch(
        connection,
        updateOf(columns),
        rows,
        row -> parameters(row, columns, row.id(), requireNonNull(expected.get(row.id()))));
  }

  /** Updates one row outside a batch, so that every driver reports whether it has changed. */
  final boolean updateOne(Row row, String expected) throws SQLException {
    List<Column> columns = table.columns();
    try (PreparedStatement update = connection.prepareStatement(updateOf(columns))) {
      Statements.bindTyped(update, parameters(row, columns, row.id(), expected));
      return update.executeUpdate() == 1;
    }
  }

  private static String updateOf(List<Column> columns) {
    return "UPDATE supervised_entry SET " + EntryTable.join(columns, "%1$s = ?")
        + " WHERE id = ? AND newness = ?";
  }

  private List<Object> parameters(Row row, List<Column> columns, String... more) {
    List<@Nullable Object> values = table.values(row, columns);
    List<Object> parameters = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Object value = values.get(i);
      parameters.add(value == null ? columns.get(i) : value);
    }
    parameters.addAll(List.of(more));
    return parameters;
  }

  /** Returns whether the driver reports that each row was inserted. */
  boolean insert(List<Row> rows) throws SQLException {
    List<Column> columns = table.columns();
    String sql = "INSERT INTO supervised_entry (" + EntryTable.join(columns, "%1$s")
        + ", id, cluster_name) VALUES (" + EntryTable.join(columns, "?") + ", ?, ?)";
    return Statements.batch(
        connection,
        sql,
        rows,
        row -> parameters(row, columns, row.id(), table.origin().cluster()));
  }

  /** Deletes the rows that have the expected newness; returns whether the driver reports that all had. */
  boolean delete(List<Row> rows, Map<String, String> expected) throws SQLException {
    String sql = "DELETE FROM supervised_entry WHERE id = ? AND newness = ?";
    return Statements.batch(
        connection, sql, rows, row -> List.of(row.id(), requireNonNull(expected.get(row.id()))));
  }

  /** Replaces an older row in the application's transaction; returns false if it is missing or not older. */
  boolean updateInTransaction(Row row) throws SQLException {
    // compared here, since an ordering in SQL would depend on the collation
    // A locking read returns the latest newness even if the transaction reads from a snapshot.
    String locking =
        Dialect.of(connection).lockingQuery("SELECT newness FROM supervised_entry", "id = ?");
    List<String> stored = Statements.texts(connection, locking, row.id());
    return !stored.isEmpty()
        && stored.get(0).compareTo(row.newness()) < 0
        && updateOne(row, stored.get(0));
  }

  /** As {@link #replace}, for a row that {@link #updateInTransaction} writes. */
  boolean claim(Row row, @Nullable String expected) throws SQLException {
    return replace(row, expected);
  }

  /** The ids of the rows that are not known to be locked. Standard SQL cannot tell. For an {@link #own} connection. */
  final Set<String> unlocked(List<Row> rows) throws SQLException {
    return getClass() == RowStatements.class
        ? rows.stream().map(Row::id).collect(Collectors.toSet())
        : table.unlocked(connection, rows);
  }

  /** Whether a statement gave up waiting for a locked row. */
  boolean isLockTimeout(SQLException failure) {
    return false;
  }

  /** Ends the session whose transaction prevents a {@link #claim}; returns whether there was one. */
  boolean endLockingSession(Row row) throws SQLException {
    return false;
  }

  /** Returns the update count. */
  final int execute(String sql, List<? extends @Nullable Object> values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return Statements.bind(statement, values).executeUpdate();
    }
  }
}
