package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.SqlErrors;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * One of the {@link Tables}.
 *
 * @param probe a query that finds nothing, and fails if the table or a column is missing
 * @param elements the columns and constraints of the table
 */
public record TableDefinition(String name, String probe, Function<Dialect, List<String>> elements) {

  private static final String CONSTRAINT = "23";

  /** The statement that creates the table, on one line. */
  public String create(Dialect dialect) {
    return "CREATE TABLE " + name + " (" + String.join(", ", elements.apply(dialect)) + ")";
  }

  /** The same statement, formatted for a script. */
  public String script(Dialect dialect) {
    return "CREATE TABLE " + name + " (\n  " + String.join(",\n  ", elements.apply(dialect))
        + "\n);\n";
  }

  /** Whether a row was rejected because its key already exists. */
  public static boolean isDuplicateKey(SQLException failed) {
    String state = failed.getSQLState();
    return state != null && state.startsWith(CONSTRAINT);
  }

  /** Creates the table if it is missing, which rolls the transaction back; returns whether it was missing. */
  public boolean createIfMissing(Connection connection) throws SQLException {
    try {
      runProbe(connection);
      return false;
    } catch (SQLException missing) {
      if (SqlErrors.isLostStatement(missing)) {
        throw missing;
      }
      connection.rollback();
      createTable(connection, missing);
      return true;
    }
  }

  private void runProbe(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet none = statement.executeQuery(probe)) {
      none.next();
    }
  }

  /** Creates the table. Tolerates another node creating it concurrently. */
  private void createTable(Connection connection, SQLException missing) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(create(dialect));
      connection.commit();
    } catch (SQLException refused) {
      connection.rollback();
      try {
        runProbe(connection);
      } catch (SQLException stillMissing) {
        connection.rollback();
        refused.addSuppressed(missing);
        throw new UnusableTableException(this, dialect, stillMissing, refused);
      }
    }
  }

  /**
   * Whether the table has lost its primary key; any unique index counts as the key. False for a table outside the
   * connection's own schema, of which the catalog says nothing.
   */
  boolean lacksKey(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String catalog = connection.getCatalog();
    String schema = connection.getSchema();
    String table = database.storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
    // The table comes first, because another thread or node may create it between the two queries.
    try (ResultSet tables =
        database.getTables(catalog, schema, table, new String[] {"TABLE", "BASE TABLE"})) {
      if (!tables.next()) {
        return false;
      }
    }
    try (ResultSet indexes = database.getIndexInfo(catalog, schema, table, true, true)) {
      while (indexes.next()) {
        if (indexes.getShort("TYPE") != DatabaseMetaData.tableIndexStatistic
            && !indexes.getBoolean("NON_UNIQUE")) {
          return false;
        }
      }
    }
    return true;
  }
}
