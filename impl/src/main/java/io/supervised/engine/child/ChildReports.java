package io.supervised.engine.child;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What becomes of children; called on their threads, {@code started} before {@code ended} for each activation. */
public interface ChildReports {

  /** The child is about to be started. */
  default void starting(LiveChild child) {}

  void started(LiveChild child);

  /** A method is about to run by its timetable; answered with whether it may, once all members know. */
  CompletionStage<Boolean> tick(LiveChild child, String method, Instant time);

  /** The child's own termination takes effect. Completes with whether all members know, without waiting for the child to stop. */
  default CompletionStage<Boolean> terminate(LiveChild child) {
    return CompletableFuture.completedStage(false);
  }

  /** The activation is over, once and for all. */
  void ended(LiveChild child, Ending ending);
}
