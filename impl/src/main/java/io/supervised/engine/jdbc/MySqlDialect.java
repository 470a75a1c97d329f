package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** The SQL of MySQL, most of which MariaDB shares. Both always build an index online. */
sealed class MySqlDialect extends Dialect permits MariaDbDialect {

  private static final SessionSetting LOCK_SECONDS =
      new SessionSetting("@@SESSION.lock_wait_timeout", "SET SESSION lock_wait_timeout = ");

  @Override
  public boolean isTested() {
    return true;
  }

  @Override
  String bytesType() {
    return "LONGBLOB";
  }

  @Override
  String exactCollation() {
    return " CHARACTER SET ascii COLLATE ascii_bin";
  }

  @Override
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    LOCK_SECONDS.executeWith(connection, 1, ddl);
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "SET SESSION lock_wait_timeout = 1;\n" + ddl + ";\n";
  }

  @Override
  public String limit(int rows) {
    return " LIMIT " + rows;
  }
}
