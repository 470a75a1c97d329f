package io.supervised.engine.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Locale;
import java.util.stream.Stream;

/** The names of each {@link Dialect}: the one on the command line, and the one that a JDBC driver reports. */
public enum DialectName {
  POSTGRESQL("PostgreSQL", new PostgreSqlDialect()),
  MARIADB("MariaDB", new MariaDbDialect()),
  MYSQL("MySQL", new MySqlDialect()),
  SQLSERVER("Microsoft SQL Server", new SqlServerDialect()),
  ORACLE("Oracle", new OracleDialect()),
  H2("H2", new H2Dialect()),
  STANDARD("", new StandardDialect());

  private final String product;

  @SuppressWarnings("ImmutableEnumChecker") // a dialect has no state
  private final Dialect dialect;

  DialectName(String product, Dialect dialect) {
    this.product = product;
    this.dialect = dialect;
  }

  static DialectName of(DatabaseMetaData database) throws SQLException {
    String product = database.getDatabaseProductName();
    if (product.equals(MYSQL.product)
        && database.getDatabaseProductVersion().contains(MARIADB.product)) {
      return MARIADB; // through the MySQL driver
    }
    for (DialectName name : values()) {
      if (name.product.equals(product)) {
        return name;
      }
    }
    return STANDARD;
  }

  static DialectName of(Dialect dialect) {
    return Stream.of(values())
        .filter(name -> name.dialect.equals(dialect))
        .findAny()
        .orElseThrow();
  }

  public Dialect dialect() {
    return dialect;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
