package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.ChildHost;
import io.supervised.event.ChildEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Bounds the number of children that replicate their state ahead of a handoff at the same time. Thread-safe.
 */
final class PreReplicationLimit {

  /** Each save takes a thread that calls may need; further children replicate only when they stop. */
  private static final int MAX_CONCURRENT = 200;

  private final ChildHost children;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  PreReplicationLimit(ChildHost children) {
    this.children = children;
  }

  /** Completes when the save ends, with any outcome, or immediately at the limit. */
  CompletableFuture<Void> replicate(ChildEvent child) {
    if (!permits.tryAcquire()) {
      return CompletableFuture.completedFuture(null);
    }
    return children
        .preReplicate(child.name(), child.token())
        .whenComplete((done, failure) -> permits.release());
  }
}
