package io.supervised.job.rows;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One piece of background work, which is repeated a second after a failure. Not thread-safe. */
final class Task<V> {

  private static final long RETRY_MILLIS = 1_000;

  private final Host host;
  private final Supplier<V> work;
  private @Nullable CompletableFuture<V> attempt;
  private long failedAt = -RETRY_MILLIS;
  private @Nullable Throwable failure;

  Task(Host host, Supplier<V> work) {
    this.host = host;
    this.work = work;
  }

  /** Starts the work unless it runs, and returns its result once there is one. */
  Optional<V> poll(long now) {
    if (attempt == null && Math.abs(now - failedAt) >= RETRY_MILLIS) {
      try {
        attempt = CompletableFuture.supplyAsync(work, host.background());
      } catch (RejectedExecutionException noThread) {
        attempt = CompletableFuture.failedFuture(noThread);
      }
    }
    if (attempt != null && attempt.isCompletedExceptionally()) {
      failure = attempt.exceptionNow();
      attempt = null;
      failedAt = now;
    }
    return attempt != null && attempt.isDone()
        ? Optional.of(attempt.resultNow())
        : Optional.empty();
  }

  /** Empty unless an attempt has failed. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }
}
