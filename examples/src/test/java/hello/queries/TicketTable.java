package hello.queries;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

@ApplicationScoped
public class TicketTable {

  static final String SCHEMA = """
      CREATE TABLE ticket (id VARCHAR(200) PRIMARY KEY, assignee VARCHAR, version BIGINT NOT NULL);
      CREATE INDEX ticket_assignee ON ticket (assignee)""";

  private static final String WRITE = """
      MERGE INTO ticket t
      USING (VALUES (CAST(? AS VARCHAR), CAST(? AS VARCHAR), CAST(? AS BIGINT)))
        AS s (id, assignee, version) ON t.id = s.id
      WHEN MATCHED AND t.version < s.version
        THEN UPDATE SET assignee = s.assignee, version = s.version
      WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.assignee, s.version)""";

  private static final String FIND = "SELECT id FROM ticket WHERE assignee = ? ORDER BY id";

  @Resource(lookup = "jdbc/shop")
  DataSource database;

  /** Writes the row, unless the table has this version or a newer one. */
  public void write(String id, String assignee, long version) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement write = connection.prepareStatement(WRITE)) {
      write.setQueryTimeout(2);
      write.setString(1, id);
      write.setString(2, assignee);
      write.setLong(3, version);
      write.executeUpdate();
    }
  }

  public List<String> assignedTo(String user) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement find = connection.prepareStatement(FIND)) {
      find.setString(1, user);
      try (ResultSet rows = find.executeQuery()) {
        List<String> ids = new ArrayList<>();
        while (rows.next()) {
          ids.add(rows.getString("id"));
        }
        return ids;
      }
    }
  }
}
