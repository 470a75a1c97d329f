package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one statement on a connection and closes it. The caller controls the transaction. */
public final class Statements {

  /** Converts the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private Statements() {}

  /** Runs SQL without preparing it, as DDL and settings require. */
  public static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the update count. */
  public static int update(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return bind(statement, List.of(values)).executeUpdate();
    }
  }

  /** Returns all rows, in a list that the caller may change. */
  public static <T> List<T> list(
      Connection connection, String sql, RowReader<T> reader, Object... values)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql);
        ResultSet rows = bind(query, List.of(values)).executeQuery()) {
      List<T> found = new ArrayList<>();
      while (rows.next()) {
        found.add(reader.read(rows));
      }
      return found;
    }
  }

  /** Returns the first column of all rows. */
  public static List<String> texts(Connection connection, String sql, Object... values)
      throws SQLException {
    return list(connection, sql, row -> row.getString(1), values);
  }

  public static boolean exists(Connection connection, String sql, Object... values)
      throws SQLException {
    return !list(connection, sql, row -> true, values).isEmpty();
  }

  public static PreparedStatement bind(
      PreparedStatement statement, List<? extends @Nullable Object> values) throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, values.get(i));
    }
    return statement;
  }
}
