package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The SQL in which MariaDB differs from MySQL. */
final class MariaDbDialect extends MySqlDialect {

  /** A transaction in doubt has lost its metadata lock with its session, and is waited for by InnoDB instead. */
  private static final String BRIEF_WAIT =
      "SET STATEMENT lock_wait_timeout = 1, innodb_lock_wait_timeout = 1 FOR ";

  @Override
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    Statements.execute(connection, BRIEF_WAIT + ddl);
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "EXECUTE IMMEDIATE 'BEGIN NOT ATOMIC DECLARE locked BOOL;"
        + " DECLARE CONTINUE HANDLER FOR 1205 SET locked = TRUE; REPEAT SET locked = FALSE; "
        + BRIEF_WAIT + ddl + "; DO SLEEP(5 * locked); UNTIL NOT locked END REPEAT; END';\n";
  }

  @Override
  Optional<SessionSetting> idleSeconds() {
    return Optional.of(
        new SessionSetting("@@idle_transaction_timeout", "SET idle_transaction_timeout = "));
  }

  @Override
  public RowWrites rowWrites() {
    return RowWrites.VALUE_LISTS;
  }
}
