package io.supervised.engine.base.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the timeouts of {@link CompletableFuture}, whose thread never ends, and retains the class loader of the
 * application that has started it. Thread-safe.
 */
public final class Timeouts {

  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("supervised-timeouts"));

  /** Outlives every node, for retries that must run to tell a waiting caller that its node has stopped. */
  public static final Scheduler SCHEDULER = (millis, task) -> {
    var _ = TIMER.schedule(task, millis, TimeUnit.MILLISECONDS);
  };

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(200, TimeUnit.MILLISECONDS);
    TIMER.allowCoreThreadTimeOut(true);
  }

  private Timeouts() {}

  /** Returns the future, which gets the value unless it completes in time. Its dependents must not block. */
  public static <T> CompletableFuture<T> orElse(
      CompletableFuture<T> future, @Nullable T value, long millis) {
    if (!future.isDone()) {
      Future<?> due = TIMER.schedule(() -> future.complete(value), millis, TimeUnit.MILLISECONDS);
      var _ = future.whenComplete((result, failure) -> due.cancel(false));
    }
    return future;
  }
}
