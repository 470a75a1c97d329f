package io.supervised.engine.registry.store;

import io.supervised.engine.registry.store.EntryTable.Row;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Sends all rows as arrays in one statement. A JDBC batch would not do: the server keeps the locks of its first statements while it waits for the
 * rest, and no timeout covers that wait.
 */
final class PostgreSqlStatements extends RowStatements {

  /** Applies until the end of the statement, so it is safe behind PgBouncer. */
  private static final String BRIEF_WAIT = "set_config('lock_timeout', '250ms', true) IS NOT NULL";

  /** Unlike a join, this always uses the primary key, and locks the rows in the given order. */
  private static final String WRITE =
      "INSERT INTO supervised_entry AS e (id, cluster_name, newness, content)"
          + " SELECT v.id, ?, v.newness, v.content"
          + " FROM unnest(?::text[], ?::text[], ?::bytea[], ?::text[]) v (id, newness, content, expected)"
          + " WHERE " + BRIEF_WAIT
          + " AND (v.expected = '' OR (SELECT true FROM supervised_entry s WHERE s.id = v.id))"
          + " ON CONFLICT (id) DO UPDATE SET newness = excluded.newness, content = excluded.content"
          + " WHERE e.id || e.newness = ANY (?::text[])";

  private static final String DELETE = "DELETE FROM supervised_entry WHERE id = ANY (?::text[])"
      + " AND id || newness = ANY (?::text[]) AND " + BRIEF_WAIT;

  /** The column xmax names the transaction that has locked a row. */
  private static final String END_SESSION = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
      + " WHERE usename = session_user AND wait_event = 'ClientRead'"
      + " AND backend_xid = (SELECT xmax FROM supervised_entry WHERE id = ?)";

  PostgreSqlStatements(EntryTable table, Connection connection) {
    super(table, connection);
  }

  @Override
  boolean write(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values = List.of(
        table.origin().cluster(),
        array(rows, Row::id),
        array(rows, Row::newness),
        rows.stream().map(table::content).toArray(byte[][]::new),
        array(rows, row -> expected.getOrDefault(row.id(), "")),
        array(rows, row -> row.id() + expected.getOrDefault(row.id(), "")));
    return execute(WRITE, values) == rows.size();
  }

  @Override
  boolean delete(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values =
        List.of(array(rows, Row::id), array(rows, row -> row.id() + expected.get(row.id())));
    return execute(DELETE, values) == rows.size();
  }

  private static String[] array(List<Row> rows, Function<Row, String> column) {
    return rows.stream().map(column).toArray(String[]::new);
  }

  @Override
  boolean isLockTimeout(SQLException failure) {
    return "55P03".equals(failure.getSQLState());
  }

  @Override
  boolean endLockingSession(Row row) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(END_SESSION)) {
      query.setString(1, row.id());
      try (ResultSet ended = query.executeQuery()) {
        return ended.next() && ended.getBoolean(1);
      }
    }
  }
}
