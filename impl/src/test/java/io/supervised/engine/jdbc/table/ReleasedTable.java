package io.supervised.engine.jdbc.table;

import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.Origin;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;

/** The store's table as release 95a146de creates and writes it, for the cluster {@code shop}. */
final class ReleasedTable {

  private static final EntryTable ROWS = new EntryTable(new Origin("shop", 64));

  private final DataSource source;

  ReleasedTable(DataSource source) throws SQLException {
    this.source = source;
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      String bytes = switch (connection.getMetaData().getDatabaseProductName()) {
        case "PostgreSQL" -> "BYTEA";
        case "MariaDB", "MySQL" -> "LONGBLOB";
        default -> "BLOB";
      };
      statement.execute("CREATE TABLE supervised_entry (id VARCHAR(64) NOT NULL PRIMARY KEY,"
          + " cluster_name VARCHAR(200) NOT NULL, newness VARCHAR(200) NOT NULL, content " + bytes
          + " NOT NULL)");
    }
  }

  /** Updates or inserts rows, and leaves all other columns alone. */
  void write(Map<String, byte[]> entries) throws SQLException {
    try (Connection connection = source.getConnection();
        PreparedStatement update = connection.prepareStatement(
            "UPDATE supervised_entry SET newness = ?, content = ? WHERE id = ?");
        PreparedStatement insert = connection.prepareStatement(
            "INSERT INTO supervised_entry (newness, content, id, cluster_name) VALUES (?, ?, ?, 'shop')")) {
      connection.setAutoCommit(false);
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        EntryTable.Row row = ROWS.row(EntryChange.write(entry.getKey(), entry.getValue()));
        if (execute(update, row) == 0) {
          execute(insert, row);
        }
      }
      connection.commit();
    }
  }

  private static int execute(PreparedStatement statement, EntryTable.Row row) throws SQLException {
    statement.setString(1, row.newness());
    statement.setBytes(2, ROWS.content(row));
    statement.setString(3, row.id());
    return statement.executeUpdate();
  }
}
