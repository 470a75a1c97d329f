package hello.queries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hello.queries.Inbox.Row;
import hello.queries.Ticket.Priority;
import io.supervised.Entities;
import io.supervised.QueryPage;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Ticket.class, Inbox.class})
class TicketTest {

  @Test
  void a_query_sees_every_acknowledged_call(TestCluster cluster) {
    Entities<Ticket> tickets = cluster.node(0).supervisor().entities(Ticket.class);
    Inbox inbox = cluster.node(0).get(Inbox.class);
    tickets.get(1).assign("ada", Priority.LOW);
    tickets.get(2).assign("ada", Priority.URGENT);
    tickets.get(3).label("bug");

    QueryPage<Row> first = inbox.of("ada", null, 1);
    QueryPage<Row> second = inbox.of("ada", first.next().orElseThrow(), 1);
    assertEquals(List.of(new Row("2", Priority.URGENT)), first.rows());
    assertEquals(List.of(new Row("1", Priority.LOW)), second.rows());
    assertEquals(1, inbox.unassignedBugs());

    tickets.get(3).assign("bob", Priority.NORMAL);
    assertEquals(0, inbox.unassignedBugs());
  }
}
