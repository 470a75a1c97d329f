package hello.queries;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;

@SupervisedEntity
@DeliveryPolicy(maxAttempts = Integer.MAX_VALUE) // outlasts an outage of the database
public class Ticket {

  public record WriteRow() {}

  @Inject
  ChildContext self;

  @Inject
  TicketTable table;

  @Keep
  private String assignee;

  @Keep
  private long version;

  public void assign(String user) {
    assignee = user;
    version++;
    self.remind("row", Duration.ZERO, new WriteRow()); // replaces a write that is still pending
  }

  @Receive
  void write(WriteRow due) throws SQLException {
    table.write(self.id(), assignee, version);
  }

  @ReadOnly
  public String assignee() {
    return assignee;
  }
}
