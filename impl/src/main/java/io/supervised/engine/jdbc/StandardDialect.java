package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The SQL of every database that has no dialect of its own, such as Db2 and Derby. */
final class StandardDialect extends Dialect {

  private static final int CONTENT_BYTES = 1_000_000_000;

  /** Without a size, a {@code BLOB} of Db2 holds 1 MiB. */
  @Override
  String bytesType() {
    return "BLOB(1G)";
  }

  /** Standard SQL adds one column in each statement. */
  @Override
  List<String> addedColumns(List<String> columns) {
    return columns;
  }

  /** Earlier releases created the column with the database's default size. */
  @Override
  void checkEntryTable(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet none = query.executeQuery("SELECT content FROM supervised_entry WHERE 1 = 0")) {
      int bytes = none.getMetaData().getPrecision(1);
      if (bytes > 0 && bytes < CONTENT_BYTES) {
        JdbcLog.LOG.smallColumn(bytes, bytesType());
      }
    }
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return ddl + ";\n";
  }

  @Override
  boolean locksRepeatableReads() {
    return true;
  }

  @Override
  public String byteLength(String column) {
    return "LENGTH(" + column + ")";
  }
}
