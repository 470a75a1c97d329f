package io.supervised.cdi.repetition;

import io.supervised.engine.base.thread.Waits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets at most one run of an asynchronous unit commit. After a timeout, Fault Tolerance continues while the slow run is
 * still going. Thread-safe.
 */
final class AsynchronousRuns {

  private volatile @Nullable Future<?> answer;
  private @Nullable Object latest;

  /** The result of the run that has begun its commit. */
  private @Nullable CompletableFuture<@Nullable Object> committing;

  /** Runs a unit, which asks for permission before it commits. */
  interface Unit {
    @Nullable
    Object run(BooleanSupplier mayCommit) throws Exception;
  }

  /** Takes the future that the caller has got. */
  void answeredWith(@Nullable Object result) {
    if ((result instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : result)
        instanceof Future<?> future) {
      answer = future;
    }
  }

  /** Runs the unit, unless an earlier run has committed too late for its timeout. */
  @Nullable
  Object run(Unit unit) throws Exception {
    CompletableFuture<@Nullable Object> own = new CompletableFuture<>();
    CompletableFuture<@Nullable Object> earlier = begin(own);
    if (earlier != null && Waits.join(earlier.handle((result, failed) -> failed == null))) {
      return earlier.getNow(null);
    }
    try {
      Object result = unit.run(() -> mayCommit(own));
      own.complete(result);
      return result;
    } catch (Exception | Error failed) {
      own.completeExceptionally(failed);
      throw failed;
    }
  }

  private synchronized @Nullable CompletableFuture<@Nullable Object> begin(Object run) {
    latest = run;
    return committing;
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized boolean mayCommit(CompletableFuture<@Nullable Object> run) {
    boolean wanted = run == latest && (answer == null || !answer.isDone());
    if (wanted) {
      committing = run;
    }
    return wanted;
  }
}
