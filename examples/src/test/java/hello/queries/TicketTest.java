package hello.queries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.supervised.Entities;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import jakarta.enterprise.inject.Produces;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Ticket.class, TicketTable.class, TicketTest.Database.class})
class TicketTest {

  static class Database {
    @Produces
    static DataSource open() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:tickets"); // exists while a connection is open
      return database;
    }
  }

  @Test
  void the_table_catches_up_and_never_goes_back(TestCluster cluster) throws SQLException {
    Entities<Ticket> tickets = cluster.node(0).supervisor().entities(Ticket.class);
    TicketTable table = cluster.node(0).get(TicketTable.class);
    tickets.get(1).assign("ada");
    tickets.get(2).assign("ada");
    cluster.awaitDeliveries(); // both writes fail, because the table is missing

    try (Connection connection = Database.open().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(TicketTable.SCHEMA);
      cluster.elapse(Duration.ofMinutes(1));
      assertEquals(List.of("1", "2"), table.assignedTo("ada"));

      tickets.get(2).assign("bob");
      cluster.awaitDeliveries();
      table.write("2", "ada", 1); // a late write from a node that was paused
      assertEquals(List.of("1"), table.assignedTo("ada"));
      assertEquals(List.of("2"), table.assignedTo("bob"));
    }
  }
}
