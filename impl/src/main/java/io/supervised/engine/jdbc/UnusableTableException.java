package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.SqlErrors;
import java.sql.SQLException;

/** The database responds, but a table can neither be read nor created. */
final class UnusableTableException extends SQLException {

  private static final long serialVersionUID = 1L;

  final String table;

  UnusableTableException(
      TableDefinition table, Dialect dialect, SQLException unreadable, SQLException refused) {
    super(
        "the table cannot be read: " + SqlErrors.describe(unreadable) + "; nor created: "
            + SqlErrors.describe(refused)
            + "; if it is missing, or has other columns, create it with: " + table.create(dialect),
        refused);
    this.table = table.name();
  }
}
