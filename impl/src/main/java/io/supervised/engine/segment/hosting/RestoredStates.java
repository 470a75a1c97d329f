package io.supervised.engine.segment.hosting;

import io.supervised.Token;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.registry.Version;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Handles states that predate this node's membership in a cluster with directory stores. A host that starts late may bring a newer version of
 * such a state, which must win for as long as the child has not changed the one that it restored. Thread-safe.
 */
final class RestoredStates {

  private final boolean hasLocalStore;
  private final ChildHost children;
  private final SegmentThreads threads;
  private final AtomicLong firstRound = new AtomicLong(Long.MAX_VALUE);

  RestoredStates(boolean hasLocalStore, ChildHost children, SegmentThreads threads) {
    this.hasLocalStore = hasLocalStore;
    this.children = children;
    this.threads = threads;
  }

  void granted(Token grant) {
    firstRound.accumulateAndGet(grant.round(), Math::min);
  }

  /** Whether another host's store may have a later change than this one. */
  boolean mayBeOutdated(Version changed) {
    return hasLocalStore && changed.grant().round() < firstRound.get();
  }

  /** Restarts the children that run on an outdated state. */
  void reloadOutdated() {
    if (hasLocalStore) {
      threads.read(
          () -> {
            children.runningStates().forEach(StateOperations::reloadIfOutdated);
            return true;
          },
          done -> {},
          failed -> threads.after(Backoff.OUTAGE.millis(), this::reloadOutdated));
    }
  }
}
