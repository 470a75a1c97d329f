package io.supervised.engine.registry.store;

import io.supervised.engine.registry.store.EntryTable.Row;
import io.supervised.engine.registry.store.RowIndex.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends all rows as arrays in one statement. A JDBC batch would not do: the server keeps the locks of its first statements while it waits for the
 * rest, and no timeout covers that wait.
 */
final class PostgreSqlStatements extends RowStatements {

  /** Applies until the end of the statement, so it is safe behind PgBouncer. */
  private static final String BRIEF_WAIT = "set_config('lock_timeout', '250ms', true) IS NOT NULL";

  private static final String DELETE = "DELETE FROM supervised_entry WHERE id = ANY (?::text[])"
      + " AND id || newness = ANY (?::text[]) AND " + BRIEF_WAIT;

  /** The column xmax names the transaction that has locked a row. */
  private static final String END_SESSION = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
      + " WHERE usename = session_user AND wait_event = 'ClientRead'"
      + " AND backend_xid = (SELECT xmax FROM supervised_entry WHERE id = ?)";

  PostgreSqlStatements(EntryTable table, Connection connection) {
    super(table, connection);
  }

  /** Unlike a join, this statement always uses the primary key, and locks the rows in the given order. */
  @Override
  boolean write(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Column> columns = table.columns();
    List<List<@Nullable Object>> cells =
        rows.stream().map(row -> table.values(row, columns)).toList();
    List<Object> values = new ArrayList<>(List.of(
        table.origin().cluster(),
        array(rows, Row::id),
        array(rows, row -> expected.getOrDefault(row.id(), ""))));
    StringBuilder arrays = new StringBuilder("?::text[], ?::text[]");
    for (int i = 0; i < columns.size(); i++) {
      int type = columns.get(i).type();
      @Nullable
      Object[] array = type == Types.VARBINARY ? new byte[rows.size()][] : new String[rows.size()];
      for (int row = 0; row < array.length; row++) {
        Object value = cells.get(row).get(i);
        array[row] = value instanceof Number ? value.toString() : value;
      }
      values.add(array);
      arrays.append(
          switch (type) {
            case Types.VARBINARY -> ", ?::bytea[]";
            case Types.VARCHAR -> ", ?::text[]";
            default -> ", ?::text[]::bigint[]";
          });
    }
    values.add(array(rows, row -> row.id() + expected.getOrDefault(row.id(), "")));
    String names = EntryTable.join(columns, "%1$s");
    String sql = "INSERT INTO supervised_entry AS e (id, cluster_name, " + names + ")"
        + " SELECT id, ?, " + names + " FROM unnest(" + arrays + ") v (id, expected, " + names + ")"
        + " WHERE " + BRIEF_WAIT
        + " AND (v.expected = '' OR (SELECT true FROM supervised_entry s WHERE s.id = v.id))"
        + " ON CONFLICT (id) DO UPDATE SET " + EntryTable.join(columns, "%1$s = excluded.%1$s")
        + " WHERE e.id || e.newness = ANY (?::text[])";
    return execute(sql, values) == rows.size();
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
