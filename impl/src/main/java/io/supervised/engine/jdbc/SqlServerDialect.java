package io.supervised.engine.jdbc;

import io.supervised.engine.jdbc.EntryIndexes.Index;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The SQL of Microsoft SQL Server. */
final class SqlServerDialect extends Dialect {

  private static final SessionSetting LOCK_MILLIS =
      new SessionSetting("@@LOCK_TIMEOUT", "SET LOCK_TIMEOUT ");

  @Override
  String bytesType() {
    return "VARBINARY(MAX)";
  }

  @Override
  String exactCollation() {
    return " COLLATE Latin1_General_100_BIN2";
  }

  /** The server scans the table if a Unicode parameter meets its default collation. */
  @Override
  String entryIdCollation() {
    return exactCollation();
  }

  @Override
  List<String> addedColumns(List<String> columns) {
    return List.of(String.join(", ", columns));
  }

  @Override
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    LOCK_MILLIS.executeWith(connection, 1_000, ddl);
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "SET LOCK_TIMEOUT 1000;\n" + ddl + ";\n";
  }

  @Override
  String createIndex(Index index, boolean online) {
    return super.createIndex(index, online) + (online ? " WITH (ONLINE = ON)" : "");
  }

  @Override
  boolean refusesOnlineBuild(SQLException failure) {
    return failure.getErrorCode() == 1712;
  }

  @Override
  boolean locksRepeatableReads() {
    return true;
  }

  @Override
  public String byteLength(String column) {
    return "DATALENGTH(" + column + ")";
  }

  @Override
  public String lockingQuery(String selectFrom, String condition) {
    return selectFrom + " WITH (UPDLOCK) WHERE " + condition;
  }
}
