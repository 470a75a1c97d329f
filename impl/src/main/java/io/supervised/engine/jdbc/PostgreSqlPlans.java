package io.supervised.engine.jdbc;

import io.supervised.engine.jdbc.Statements.RowAction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements that access rows by their keys with a plan that does not depend on the statistics of the table. Otherwise PostgreSQL would keep the
 * sequential scan that it has chosen while the table was small, and would replan each statement with arrays.
 *
 * <p>The settings share the statement's round trip and end with its transaction, so they are safe behind PgBouncer. That transaction must not be the
 * application's.
 */
public final class PostgreSqlPlans {

  /** Releases before PostgreSQL 12 lack the second setting. */
  private static final String SETTINGS = "SELECT set_config('enable_seqscan', 'off', true),"
      + " CASE WHEN current_setting('plan_cache_mode', true) IS NOT NULL"
      + " THEN set_config('plan_cache_mode', 'force_generic_plan', true) END; ";

  /** The estimates of a generic plan are high enough for the server to compile it, which takes milliseconds in each execution. */
  private static final String BY_INDEXES =
      "SELECT set_config('enable_seqscan', 'off', true), set_config('enable_sort', 'off', true),"
          + " set_config('jit', 'off', true), set_config('plan_cache_mode', 'force_generic_plan', true); ";

  private PostgreSqlPlans() {}

  public static void query(Connection connection, String sql, List<?> values, RowAction action)
      throws SQLException {
    run(connection, SETTINGS + sql, values, action);
  }

  /** As {@link #query}, for a statement in which indexes supply each order. Needs PostgreSQL 12. */
  public static void queryByIndexes(
      Connection connection, String sql, List<?> values, RowAction action) throws SQLException {
    run(connection, BY_INDEXES + sql, values, action);
  }

  /** Makes indexes supply the rows and their order until the transaction ends, for queries whose results are streamed. */
  static void preferIndexes(Connection connection) throws SQLException {
    Statements.execute(
        connection,
        "SELECT set_config(name, 'off', true) FROM pg_settings"
            + " WHERE name IN ('enable_seqscan', 'enable_sort', 'jit')");
  }

  /** Undoes the settings of {@link #queryByIndexes} for the next statement of a transaction. */
  public static void reset(Connection connection) throws SQLException {
    Statements.execute(
        connection,
        "SET LOCAL enable_seqscan TO DEFAULT; SET LOCAL enable_sort TO DEFAULT;"
            + " SET LOCAL plan_cache_mode TO DEFAULT");
  }

  private static void run(Connection connection, String sql, List<?> values, RowAction action)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      execute(statement, values);
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          action.accept(rows);
        }
      }
    }
  }

  /** Returns the update count. */
  public static int update(Connection connection, String sql, List<?> values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(SETTINGS + sql)) {
      execute(statement, values);
      return statement.getUpdateCount();
    }
  }

  private static void execute(PreparedStatement statement, List<? extends @Nullable Object> values)
      throws SQLException {
    Statements.bind(statement, values).execute();
    statement.getMoreResults();
  }
}
