package io.supervised.tck.work;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.Supervised;
import jakarta.inject.Inject;

/** A loop that only an interrupt ends. */
@Supervised(instances = WorkServlet.INSTANCES, rebalance = "0s")
public class Listener {

  @Inject
  ChildContext self;

  @Run
  void listen() throws InterruptedException {
    RunLog.ofThisNode().runUntil(self, () -> false);
  }
}
