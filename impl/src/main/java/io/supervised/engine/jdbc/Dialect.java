package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;

/** The differences between databases that affect the definition of a table. */
public enum Dialect {
  POSTGRESQL("PostgreSQL", "BYTEA", ""),
  MARIADB("MariaDB", "LONGBLOB", " CHARACTER SET ascii COLLATE ascii_bin"),
  MYSQL("MySQL", "LONGBLOB", " CHARACTER SET ascii COLLATE ascii_bin"),
  SQLSERVER("Microsoft SQL Server", "VARBINARY(MAX)", " COLLATE Latin1_General_100_BIN2"),
  ORACLE("Oracle", "BLOB", ""),
  H2("H2", "BLOB", ""),
  /** Used for every other database. Without a size, a {@code BLOB} of Db2 holds 1 MiB. */
  STANDARD("", "BLOB(1G)", "");

  private final String product;
  private final String bytesType;
  private final String exactCollation;

  Dialect(String product, String bytesType, String exactCollation) {
    this.product = product;
    this.bytesType = bytesType;
    this.exactCollation = exactCollation;
  }

  /** The dialect of the server, as its driver names it. Needs no round trip. */
  public static Dialect of(Connection connection) throws SQLException {
    String name = connection.getMetaData().getDatabaseProductName();
    if (name.equals(MYSQL.product)
        && connection.getMetaData().getDatabaseProductVersion().contains(MARIADB.product)) {
      return MARIADB; // through the MySQL driver
    }
    for (Dialect dialect : values()) {
      if (dialect.product.equals(name)) {
        return dialect;
      }
    }
    return STANDARD;
  }

  /** The clause that limits the rows of an ordered query. */
  public String limit(int rows) {
    return this == MYSQL || this == MARIADB || this == POSTGRESQL
        ? " LIMIT " + rows
        : " OFFSET 0 ROWS FETCH FIRST " + rows + " ROWS ONLY";
  }

  /** The expression for the length of a binary column. */
  public String byteLength(String column) {
    return switch (this) {
          case SQLSERVER -> "DATALENGTH";
          case POSTGRESQL, MARIADB, MYSQL, H2 -> "OCTET_LENGTH";
          case ORACLE, STANDARD -> "LENGTH";
        }
        + "(" + column + ")";
  }

  /** Makes a text sort by the rules by which it compares. Oracle otherwise sorts by the client's language, and compares in binary. */
  public String comparable(String text) {
    return this == ORACLE ? "NLSSORT(" + text + ", 'NLS_SORT=BINARY')" : text;
  }

  /** Whether the tests run on the databases that get this dialect. */
  public boolean isTested() {
    return this != SQLSERVER && this != ORACLE && this != STANDARD;
  }

  /** Whether queries of entities use {@link Tables#INDEX}. */
  public boolean hasIndexTable() {
    return this == POSTGRESQL || this == MARIADB || this == MYSQL || this == H2;
  }

  /** The type of bytes that can be part of a key. */
  String keyType(int length) {
    return this == POSTGRESQL ? bytesType : "VARBINARY(" + length + ")";
  }

  String bytesType() {
    return bytesType;
  }

  /** The clause that makes a column distinguish {@code Prod} from {@code prod}, where that is not the default. */
  String exactCollation() {
    return exactCollation;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
