package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** The SQL of H2. */
final class H2Dialect extends Dialect {

  private static final SessionSetting LOCK_MILLIS =
      new SessionSetting("LOCK_TIMEOUT()", "SET LOCK_TIMEOUT ");

  @Override
  public boolean isTested() {
    return true;
  }

  @Override
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    LOCK_MILLIS.executeWith(connection, 1_000, ddl);
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "SET LOCK_TIMEOUT 1000;\n" + ddl + ";\n";
  }
}
