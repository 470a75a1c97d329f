package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A numeric setting of a session.
 *
 * @param expression yields its value
 * @param assignment the statement that sets it, without the value
 */
record SessionSetting(String expression, String assignment) {

  /** The statement that restores the present value. */
  String restoration(Connection connection, long ifUnknown) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT " + expression)) {
      return assignment + (row.next() ? row.getLong(1) : ifUnknown);
    }
  }

  void set(Connection connection, long value) throws SQLException {
    Statements.execute(connection, assignment + value);
  }

  /** Runs one statement with another value. */
  void executeWith(Connection connection, long value, String sql) throws SQLException {
    String restoration = restoration(connection, value);
    set(connection, value);
    try {
      Statements.execute(connection, sql);
    } finally {
      Statements.execute(connection, restoration);
    }
  }
}
