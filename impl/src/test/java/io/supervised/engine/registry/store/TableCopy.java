package io.supervised.engine.registry.store;

import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.DialectName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** A replica of the store's table that has stopped following it. */
public final class TableCopy {

  private final DataSource source;

  /** Copies the table as it is now. */
  public TableCopy(DataSource source) throws SQLException {
    this.source = source;
    String create = "CREATE TABLE lagging AS SELECT * FROM supervised_entry";
    if (isStandard()) { // Derby copies only the definition
      execute(create + " WITH NO DATA", "INSERT INTO lagging SELECT * FROM supervised_entry");
    } else {
      execute(create);
    }
  }

  private boolean isStandard() throws SQLException {
    try (Connection connection = source.getConnection()) {
      return Dialect.of(connection).equals(DialectName.STANDARD.dialect());
    }
  }

  /** Replaces all rows with those of the copy at once. */
  public void promote() throws SQLException {
    execute(
        "DELETE FROM supervised_entry",
        "INSERT INTO supervised_entry SELECT * FROM lagging",
        "DROP TABLE lagging");
  }

  private void execute(String... statements) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (String sql : statements) {
        statement.execute(sql);
      }
      connection.commit();
    }
  }
}
