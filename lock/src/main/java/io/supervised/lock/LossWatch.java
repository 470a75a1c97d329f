package io.supervised.lock;

import io.supervised.ClusterNode;
import io.supervised.QuorumLostException;
import io.supervised.Supervisor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether one hold is lost. It makes no call until its holder asks. A loss releases nothing, because a node that regains quorum
 * can still have the hold, and its holder may not have stopped yet. Thread-safe.
 */
final class LossWatch {

  /** A new wait reads again, and so notices if this node has rejoined as another incarnation between two checks. */
  private static final Duration WAIT = Duration.ofSeconds(10);

  /** Spaces the waits that fail at once, as they do while the lock is unreachable. */
  private static final long MIN_NANOS_BETWEEN_WAITS = TimeUnit.SECONDS.toNanos(1);

  private enum Status {
    HELD,
    LOST,
    CLOSED
  }

  private final HoldRequest claim;
  private final Supervisor supervisor;
  private final LossWatches watches;
  private final AtomicReference<Status> status = new AtomicReference<>(Status.HELD);
  private final AtomicBoolean watched = new AtomicBoolean();
  private final CompletableFuture<@Nullable Void> lost = new CompletableFuture<>();

  // Only the thread of the checks uses these two.
  private @Nullable CompletableFuture<?> wait;
  private long waitBegun;

  LossWatch(HoldRequest claim, Supervisor supervisor, LossWatches watches) {
    this.claim = claim;
    this.supervisor = supervisor;
    this.watches = watches;
  }

  boolean isHeld() {
    if (status.get() == Status.HELD && !(supervisor.hasQuorum() && isConfirmed())) {
      lose();
    }
    return status.get() == Status.HELD;
  }

  private boolean isConfirmed() {
    try {
      return isLocal(claim.node());
    } catch (QuorumLostException cutOff) {
      return false;
    }
  }

  private boolean isLocal(@Nullable ClusterNode holder) {
    return supervisor.localNode().equals(holder);
  }

  @SuppressWarnings("NullAway") // the only value of Void is null
  CompletionStage<Void> whenLost() {
    if (watched.compareAndSet(false, true)) {
      watches.add(this);
    }
    if (status.get() == Status.LOST && !lost.isDone()) {
      announce();
    }
    return lost.minimalCompletionStage();
  }

  /** Does not block. Returns whether the hold needs further checks. */
  boolean check() {
    if (!supervisor.hasQuorum()) {
      lose();
    }
    if (status.get() != Status.HELD) {
      if (wait != null) {
        wait.cancel(false);
      }
      return false;
    }
    if (wait == null
        || (wait.isDone() && System.nanoTime() - waitBegun >= MIN_NANOS_BETWEEN_WAITS)) {
      waitBegun = System.nanoTime();
      // A failure proves nothing. If the child was terminated, the next wait creates one that lacks
      // the hold.
      wait = claim.awaitNode(holder -> !isLocal(holder), WAIT).toCompletableFuture();
      var _ = wait.thenRun(this::lose);
    }
    return true;
  }

  /** Does not block, and has no effect on a hold that has ended. */
  void lose() {
    if (status.compareAndSet(Status.HELD, Status.LOST) && watched.get()) {
      announce();
    }
  }

  private void announce() {
    LossWatches.announce(() -> lost.complete(null));
  }

  /** Must precede the release, which would otherwise look like a loss. */
  void close() {
    status.compareAndSet(Status.HELD, Status.CLOSED);
  }
}
