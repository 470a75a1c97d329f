package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs one statement on a connection and closes it. The caller controls the transaction. */
public final class Statements {

  private static final int FETCH_SIZE = 64;

  /** A power of two below Oracle's limit of 1,000 values in a list. */
  private static final int VALUES_PER_QUERY = 512;

  /** Converts the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** Receives the current row of a result. */
  public interface RowAction {
    void accept(ResultSet row) throws SQLException;
  }

  /** A null for {@link #bindTyped}. */
  public interface TypedNull {
    /** One of the {@link java.sql.Types}. */
    int type();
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

  /** Streams the rows of a query. */
  public static void query(Connection connection, String sql, List<?> values, RowAction action)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      bindTyped(query, values);
      query.setFetchSize(FETCH_SIZE);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          action.accept(rows);
        }
      }
    }
  }

  /** Runs a query that ends with a column, for some values of that column. */
  public static void queryIn(
      Connection connection, String select, List<String> values, String suffix, RowAction action)
      throws SQLException {
    for (List<String> portion : portions(values)) {
      List<String> some = new ArrayList<>(portion);
      int padded = Integer.highestOneBit(2 * some.size() - 1); // few distinct statements to cache
      some.addAll(Collections.nCopies(padded - some.size(), some.get(0)));
      query(connection, select + " IN (?" + ", ?".repeat(padded - 1) + ")" + suffix, some, action);
    }
  }

  /** Divides values among the queries for them. */
  static List<List<String>> portions(List<String> values) {
    List<List<String>> portions = new ArrayList<>();
    for (int from = 0; from < values.size(); from += VALUES_PER_QUERY) {
      portions.add(values.subList(from, Math.min(values.size(), from + VALUES_PER_QUERY)));
    }
    return portions;
  }

  /** Returns whether the driver reports that each execution has changed one row. */
  public static <R> boolean batch(
      Connection connection, String sql, List<R> rows, Function<R, List<?>> values)
      throws SQLException {
    if (rows.isEmpty()) {
      return true;
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (R row : rows) {
        bindTyped(statement, values.apply(row));
        statement.addBatch();
      }
      // a successful insert has written its row, even if the driver reports no count
      int written = sql.startsWith("INSERT") ? Statement.SUCCESS_NO_INFO : 1;
      return Arrays.stream(statement.executeBatch())
              .filter(count -> count == 1 || count == written)
              .count()
          == rows.size();
    }
  }

  /** Binds texts, bytes, whole numbers and each {@link TypedNull}, without leaving their types to the driver. */
  public static void bindTyped(PreparedStatement statement, List<?> values) throws SQLException {
    int index = 0;
    for (Object value : values) {
      switch (value) {
        case String text -> statement.setString(++index, text);
        case byte[] bytes -> statement.setBytes(++index, bytes);
        case TypedNull none -> statement.setNull(++index, none.type());
        default -> statement.setLong(++index, ((Number) value).longValue());
      }
    }
  }

  public static PreparedStatement bind(
      PreparedStatement statement, List<? extends @Nullable Object> values) throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, values.get(i));
    }
    return statement;
  }
}
