package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A table of ours.
 *
 * @param probe a query that finds nothing, and fails if the table or a column is missing
 * @param definition the statement that makes the table, by the name of the database product
 */
public record TableDefinition(String probe, UnaryOperator<String> definition) {

  /** How databases that take {@code Prod} for {@code prod} are told to compare names as they are. */
  private static final Map<String, String> COLLATIONS = Map.of(
      "MariaDB", " CHARACTER SET ascii COLLATE ascii_bin",
      "MySQL", " CHARACTER SET ascii COLLATE ascii_bin",
      "Microsoft SQL Server", " COLLATE Latin1_General_100_BIN2");

  private static final String CONSTRAINT = "23";

  /** A column for the name of a cluster. */
  public static String clusterName(String product) {
    return "cluster_name VARCHAR(200)" + COLLATIONS.getOrDefault(product, "") + " NOT NULL";
  }

  /** Whether a row is refused since there is one with its key. */
  public static boolean isTaken(SQLException failed) {
    String state = failed.getSQLState();
    return state != null && state.startsWith(CONSTRAINT);
  }

  /** Creates the table if it is missing, which rolls the transaction back; returns whether it was missing. */
  public boolean makeIfMissing(Connection connection) throws SQLException {
    try {
      look(connection);
      return false;
    } catch (SQLException missing) {
      connection.rollback();
      make(connection, missing);
      return true;
    }
  }

  private void look(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet none = statement.executeQuery(probe)) {
      none.next();
    }
  }

  /** Another node may do the same at this moment: then the table is there. */
  private void make(Connection connection, SQLException missing) throws SQLException {
    String making = definition.apply(connection.getMetaData().getDatabaseProductName());
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(making);
      connection.commit();
    } catch (SQLException refused) {
      connection.rollback();
      try {
        look(connection);
      } catch (SQLException stillMissing) {
        connection.rollback();
        refused.addSuppressed(missing);
        throw new SQLException(
            "the table cannot be read: " + SqlErrors.describe(stillMissing) + "; nor created: "
                + SqlErrors.describe(refused)
                + "; if it is missing, or has other columns, create it with: " + making,
            refused);
      }
    }
  }
}
