package io.supervised.engine.node;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.CopyVerified;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Compares this node's part of the registry with those of the other members, for as long as the protocol waits for that. Thread-safe. */
final class CopyVerifier {

  private static final long POLL_MILLIS = 20;
  private static final Duration REPORT_AFTER = Duration.ofMinutes(1);

  private final Supplier<State> present;
  private final Consumer<CopyVerified> protocol;
  private final Predicate<Set<UUID>> hasCaughtUpWith;
  private final Scheduler blocking;
  private final AtomicBoolean comparing = new AtomicBoolean();

  /** The last incarnation that has begun to compare. */
  private volatile NodeId watched = NodeId.NONE;

  CopyVerifier(
      Supplier<State> present,
      Consumer<CopyVerified> protocol,
      Predicate<Set<UUID>> hasCaughtUpWith,
      Scheduler blocking) {
    this.present = present;
    this.protocol = protocol;
    this.hasCaughtUpWith = hasCaughtUpWith;
    this.blocking = blocking;
  }

  /** Never blocks. */
  void onState(State state) {
    if (state.awaitsVerification() && comparing.compareAndSet(false, true)) {
      NodeId incarnation = state.id();
      if (!incarnation.equals(watched)) {
        watched = incarnation;
        blocking.after(REPORT_AFTER.toMillis(), () -> reportIfWaiting(incarnation));
      }
      blocking.after(0, () -> compare(state));
    }
  }

  private void reportIfWaiting(NodeId incarnation) {
    State state = present.get();
    if (state.id().equals(incarnation) && state.awaitsVerification()) {
      ClusterLog.LOG.notCaughtUp(REPORT_AFTER.toSeconds());
    }
  }

  private void compare(State state) {
    try {
      if (hasCaughtUpWith.test(state.gridAddressesOfLivePeers())) {
        protocol.accept(new CopyVerified(state.base()));
      }
    } finally {
      blocking.after(POLL_MILLIS, () -> {
        comparing.set(false);
        onState(present.get());
      });
    }
  }
}
