package io.supervised.engine.node;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Input.CopyVerified;
import io.supervised.engine.node.loop.EventLoop;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Compares this node's part of the registry with those of the other members, for as long as the protocol waits for that. Thread-safe. */
final class CopyVerifier {

  private static final long POLL_MILLIS = 20;

  private final EventLoop loop;
  private final Predicate<Set<UUID>> hasCaughtUpWith;
  private final Scheduler blocking;
  private final AtomicBoolean comparing = new AtomicBoolean();

  CopyVerifier(EventLoop loop, Predicate<Set<UUID>> hasCaughtUpWith, Scheduler blocking) {
    this.loop = loop;
    this.hasCaughtUpWith = hasCaughtUpWith;
    this.blocking = blocking;
  }

  /** Never blocks. */
  void onState(State state) {
    if (state.awaitsVerification() && comparing.compareAndSet(false, true)) {
      blocking.after(0, () -> compare(state));
    }
  }

  private void compare(State state) {
    try {
      if (hasCaughtUpWith.test(state.gridAddressesOfLivePeers())) {
        loop.post(new CopyVerified(state.base()));
      }
    } finally {
      blocking.after(POLL_MILLIS, () -> {
        comparing.set(false);
        onState(loop.state());
      });
    }
  }
}
