package io.supervised.tck.work;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Undeliverable;
import jakarta.inject.Inject;
import java.time.Duration;

/** A job with a single attempt, as a reminder that outlasts the shutdown timeout. */
@Supervised(instances = WorkServlet.INSTANCES, rebalance = "0s")
@DeliveryPolicy(maxAttempts = 1)
public class Export {

  record Order() {}

  @Inject
  ChildContext self;

  @Keep
  private int completions;

  public void submit() {
    self.remind("export", Duration.ZERO, new Order());
  }

  @Receive
  void export(Order order) throws InterruptedException {
    RunLog log = RunLog.ofThisNode();
    log.runUntil(self, log::isCompletionAllowed);
    completions++;
  }

  @Undeliverable
  void giveUp(Order order, Throwable cause) {
    RunLog.ofThisNode().add(self, RunLog.Event.UNDELIVERABLE);
  }

  @ReadOnly
  public String outcome() {
    return completions + " completed, " + self.reminders().size() + " pending";
  }
}
