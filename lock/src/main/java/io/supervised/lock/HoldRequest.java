package io.supervised.lock;

import io.supervised.Child;
import io.supervised.ClusterNode;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls of one hold to its lock or semaphore. */
record HoldRequest(Child<? extends AdmittingChild> child, UUID id, Holds holds) {

  /** As {@link Holds#release}. */
  void release() {
    holds.release(this);
  }

  void releaseInBackground() {
    holds.releaseInBackground(this);
  }

  /** The node of this hold; null if it has ended. */
  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  @Nullable
  ClusterNode node() {
    return child.<@Nullable ClusterNode, RuntimeException>call(held -> held.nodeOf(id));
  }

  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  CompletionStage<?> awaitNode(Predicate<@Nullable ClusterNode> condition, Duration timeout) {
    try {
      return child.<@Nullable ClusterNode>await(held -> held.nodeOf(id), condition, timeout);
    } catch (RuntimeException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }
}
