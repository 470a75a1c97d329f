package io.supervised.engine.jdbc;

import io.supervised.engine.jdbc.EntryIndexes.Index;
import java.sql.SQLException;

/** The SQL of Oracle, whose DDL does not wait for a lock by default. */
final class OracleDialect extends Dialect {

  /** The table would otherwise stay in the recycle bin. */
  @Override
  String dropTable(String name) {
    return super.dropTable(name) + " PURGE";
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "ALTER SESSION SET ddl_lock_timeout = 1;\n" + ddl + ";\n";
  }

  @Override
  String createIndex(Index index, boolean online) {
    return super.createIndex(index, online) + (online ? " ONLINE" : "");
  }

  @Override
  boolean refusesOnlineBuild(SQLException failure) {
    return failure.getErrorCode() == 439;
  }

  @Override
  public String byteLength(String column) {
    return "LENGTH(" + column + ")";
  }

  /** Oracle otherwise sorts by the client's language, and compares in binary. */
  @Override
  public String comparable(String text) {
    return "NLSSORT(" + text + ", 'NLS_SORT=BINARY')";
  }
}
