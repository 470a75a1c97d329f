package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Makes DDL give up its wait for a lock within a second. A statement that waits for a long transaction, such as a dump, makes all later statements
 * on its table wait as well. Oracle does not wait by default.
 */
final class BriefLockWait {

  /** A transaction in doubt has lost its metadata lock with its session, and is waited for by InnoDB instead. */
  private static final String MARIADB_PREFIX =
      "SET STATEMENT lock_wait_timeout = 1, innodb_lock_wait_timeout = 1 FOR ";

  private BriefLockWait() {}

  /** Runs a statement in auto-commit mode, and leaves the settings of the session as they were. */
  static void execute(Connection connection, String ddl) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    try (Statement statement = connection.createStatement()) {
      switch (dialect) {
        case POSTGRESQL -> statement.execute("SET LOCAL lock_timeout = '500ms'; " + ddl);
        case MARIADB -> statement.execute(MARIADB_PREFIX + ddl);
        case MYSQL ->
          withSetting(
              statement, "@@SESSION.lock_wait_timeout", "SET SESSION lock_wait_timeout = ", 1, ddl);
        case SQLSERVER -> withSetting(statement, "@@LOCK_TIMEOUT", "SET LOCK_TIMEOUT ", 1_000, ddl);
        case H2 -> withSetting(statement, "LOCK_TIMEOUT()", "SET LOCK_TIMEOUT ", 1_000, ddl);
        case ORACLE, STANDARD -> statement.execute(ddl);
      }
    }
  }

  private static void withSetting(
      Statement statement, String current, String set, long second, String ddl)
      throws SQLException {
    long previous;
    try (ResultSet row = statement.executeQuery("SELECT " + current)) {
      previous = row.next() ? row.getLong(1) : second;
    }
    statement.execute(set + second);
    try {
      statement.execute(ddl);
    } finally {
      statement.execute(set + previous);
    }
  }

  /** The same for a script, which has a session of its own. Where the database can loop in a script, the statement is repeated until it has its lock. */
  static String script(Dialect dialect, String ddl) {
    return switch (dialect) {
          case POSTGRESQL ->
            "DO $$ BEGIN LOOP BEGIN SET LOCAL lock_timeout = '500ms'; " + ddl
                + "; EXIT; EXCEPTION WHEN lock_not_available THEN PERFORM pg_sleep(5); END; END LOOP; END $$";
          case MARIADB ->
            "EXECUTE IMMEDIATE 'BEGIN NOT ATOMIC DECLARE locked BOOL;"
                + " DECLARE CONTINUE HANDLER FOR 1205 SET locked = TRUE; REPEAT SET locked = FALSE; "
                + MARIADB_PREFIX + ddl
                + "; DO SLEEP(5 * locked); UNTIL NOT locked END REPEAT; END'";
          case MYSQL -> "SET SESSION lock_wait_timeout = 1;\n" + ddl;
          case SQLSERVER, H2 -> "SET LOCK_TIMEOUT 1000;\n" + ddl;
          case ORACLE -> "ALTER SESSION SET ddl_lock_timeout = 1;\n" + ddl;
          case STANDARD -> ddl;
        }
        + ";\n";
  }
}
