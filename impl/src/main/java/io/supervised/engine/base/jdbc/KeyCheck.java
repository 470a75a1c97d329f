package io.supervised.engine.base.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

/** Finds out from the catalog whether a table has lost its primary key. */
final class KeyCheck {

  private KeyCheck() {}

  /** False for a table outside the connection's own schema, of which the catalog says nothing. Any unique index counts as the key. */
  static boolean lacksKey(Connection connection, TableDefinition table) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String catalog = connection.getCatalog();
    String schema = connection.getSchema();
    String name = database.storesUpperCaseIdentifiers()
        ? table.name().toUpperCase(Locale.ROOT)
        : table.name();
    try (ResultSet indexes = database.getIndexInfo(catalog, schema, name, true, true)) {
      while (indexes.next()) {
        if (indexes.getShort("TYPE") != DatabaseMetaData.tableIndexStatistic
            && !indexes.getBoolean("NON_UNIQUE")) {
          return false;
        }
      }
    }
    try (ResultSet tables =
        database.getTables(catalog, schema, name, new String[] {"TABLE", "BASE TABLE"})) {
      return tables.next();
    }
  }
}
