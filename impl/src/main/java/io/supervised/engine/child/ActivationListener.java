package io.supervised.engine.child;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Receives the lifecycle events of children. Called on their threads, {@code started} before {@code ended} for each activation. */
public interface ActivationListener {

  /** The child is about to be started. */
  default void starting(LiveChild child) {}

  void started(LiveChild child);

  /** A cron method is about to run. Completes with whether it may, once the tick is replicated to all members. */
  CompletionStage<Boolean> tick(LiveChild child, String method, Instant time);

  /** The child's own termination takes effect. Completes with whether all members know, without waiting for the child to stop. */
  default CompletionStage<Boolean> terminate(LiveChild child) {
    return CompletableFuture.completedStage(false);
  }

  /** The activation has ended for good. */
  void ended(LiveChild child, ActivationOutcome ending);
}
