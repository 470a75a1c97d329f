package io.supervised.engine.hosting;

import io.supervised.engine.child.ChildHost;
import io.supervised.event.ChildEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Bounds the number of children that replicate their state ahead of a handoff at the same time. Thread-safe.
 */
final class PreReplicationLimit {

  /** Each takes a thread that calls may need: what goes beyond that is kept at the end alone. */
  private static final int MOST = 200;

  private final ChildHost children;
  private final Semaphore room = new Semaphore(MOST);

  PreReplicationLimit(ChildHost children) {
    this.children = children;
  }

  /** Completed when it is over, in whatever way; at once if there is no room. */
  CompletableFuture<Void> keep(ChildEvent child) {
    if (!room.tryAcquire()) {
      return CompletableFuture.completedFuture(null);
    }
    return children
        .keepAhead(child.name(), child.token())
        .whenComplete((over, failure) -> room.release());
  }
}
