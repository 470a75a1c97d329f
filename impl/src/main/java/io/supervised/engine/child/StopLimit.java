package io.supervised.engine.child;

import io.supervised.engine.executor.ChildThreads;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * The stop timeout of an activation. When it expires, the threads that still run are interrupted, and soon afterwards abandoned.
 * Thread-safe.
 */
final class StopLimit {

  private static final long GRACE_MILLIS = 500;

  private final ChildThreads threads;
  private final Runnable interrupt;
  private final Runnable abandon;
  private @Nullable ScheduledFuture<?> next;
  private boolean over;

  StopLimit(ChildThreads threads, Runnable interrupt, Runnable abandon) {
    this.threads = threads;
    this.interrupt = interrupt;
    this.abandon = abandon;
  }

  /** Starts the timeout. */
  synchronized void begin(Duration limit) {
    next = threads.later(this::expire, limit.toMillis());
  }

  private void expire() {
    synchronized (this) {
      if (over) {
        return;
      }
      next = threads.later(abandon, GRACE_MILLIS);
    }
    interrupt.run();
  }

  synchronized void cancel() {
    over = true;
    if (next != null) {
      next.cancel(false);
    }
  }
}
