package io.supervised.lock;

import io.supervised.Child;
import io.supervised.ClusterNode;
import io.supervised.OutcomeUnknownException;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one hold to its lock or semaphore. They are idempotent, so each change is repeated once if its reply is lost.
 *
 * @param <T> the bean of the child
 */
abstract class HoldRequest<T> {

  private final Child<T> child;
  private final UUID id = UUID.randomUUID();
  private final PendingReleases pending;

  HoldRequest(Child<T> child, PendingReleases pending) {
    this.child = child;
    this.pending = pending;
  }

  /** Describes the caller for operators. */
  static String ownerOf(Optional<ChildActivation> activation) {
    return activation
        .map(current -> "child " + current.child())
        .orElseGet(() -> "thread " + Thread.currentThread().getName());
  }

  /** Selects the method that ends this hold. */
  abstract Child.Call<T, Boolean, RuntimeException> releasing();

  /** Selects the read-only method that returns the node of this hold, or null if it has ended. */
  abstract Child.Call<T, @Nullable ClusterNode, RuntimeException> locating();

  final Child<T> child() {
    return child;
  }

  /** Identifies the hold. */
  final UUID id() {
    return id;
  }

  /** Returns the result of a call that acquires. If its outcome stays unknown, the claim is released in the background. */
  final long acquireBy(LongSupplier call) {
    try {
      return call.getAsLong();
    } catch (OutcomeUnknownException lost) {
      try {
        return call.getAsLong();
      } catch (RuntimeException unanswered) {
        releaseInBackground();
        throw unanswered;
      }
    }
  }

  /** Waits for the release, also in an interrupted thread. If that fails, the claim is released in the background. */
  final void release() {
    boolean interrupted = Thread.interrupted();
    try {
      callRelease();
    } catch (RuntimeException failed) {
      releaseInBackground();
      if (!Thread.currentThread().isInterrupted()) {
        throw failed;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void callRelease() {
    try {
      var _ = child.call(releasing());
    } catch (OutcomeUnknownException lost) {
      var _ = child.call(releasing());
    }
  }

  final void releaseInBackground() {
    pending.add(this);
  }

  final CompletionStage<Boolean> releaseAsync() {
    try {
      return child.callAsync(releasing());
    } catch (RuntimeException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }

  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  final @Nullable ClusterNode node() {
    return child.<@Nullable ClusterNode, RuntimeException>call(locating());
  }

  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  final CompletionStage<?> awaitNode(Predicate<@Nullable ClusterNode> condition, Duration timeout) {
    try {
      return child.<@Nullable ClusterNode>await(locating(), condition, timeout);
    } catch (RuntimeException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }
}
