package hello.queries;

import hello.queries.Ticket.Priority;
import io.supervised.Entities;
import io.supervised.QueryPage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

@ApplicationScoped
public class Inbox {

  public record Row(String id, Priority priority) {}

  @Inject
  Entities<Ticket> tickets;

  /** The most urgent tickets come first. A null cursor selects the first page. */
  public QueryPage<Row> of(String user, String cursor, int size) {
    return tickets
        .query()
        .equalTo("assignee", user)
        .orderByDescending("priority")
        .page(Row.class, cursor, size);
  }

  public long unassignedBugs() {
    return tickets.query().equalTo("assignee", null).contains("labels", "bug").count();
  }
}
