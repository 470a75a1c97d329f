package io.supervised.tck.work;

import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Supervised;
import jakarta.inject.Inject;

/** A timer whose runs outlast the shutdown timeout. */
@Supervised(instances = WorkServlet.INSTANCES, rebalance = "0s")
public class Poller {

  @Inject
  ChildContext self;

  @Every("500ms")
  void poll() throws InterruptedException {
    RunLog log = RunLog.ofThisNode();
    log.runUntil(self, log::isCompletionAllowed);
  }
}
