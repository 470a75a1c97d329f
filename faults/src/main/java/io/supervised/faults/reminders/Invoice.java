package io.supervised.faults.reminders;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervised;
import jakarta.inject.Inject;
import java.time.Instant;

/** A child with one reminder, whose handler changes the state. */
@Supervised(onDemand = true, names = "invoice-[0-9]+", passivateAfter = "1s")
public class Invoice {

  /** The message of the reminder. */
  public record Overdue(long dueMillis) {}

  @Inject
  ChildContext self;

  @Inject
  ReminderCommands node;

  @Keep
  private boolean overdue;

  private transient boolean issuedByThisInstance;

  /** Sets the reminder unless it has fired, so that a retry is safe. Returns whether it has fired. */
  public boolean issue(long dueMillis) {
    issuedByThisInstance = true;
    if (!overdue) {
      self.remind("overdue", Instant.ofEpochMilli(dueMillis), new Overdue(dueMillis));
    }
    return overdue;
  }

  @Receive
  void expire(Overdue reminder) {
    overdue = true;
    node.record(new Firing(
        self.name(), System.currentTimeMillis() - reminder.dueMillis(), !issuedByThisInstance));
  }
}
