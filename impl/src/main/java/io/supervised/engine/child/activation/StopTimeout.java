package io.supervised.engine.child.activation;

import io.supervised.engine.child.executor.ChildThreads;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * The stop timeout of an activation. When it expires, the threads that still run are interrupted, and soon afterwards abandoned.
 * Thread-safe.
 */
final class StopTimeout {

  private static final long GRACE_MILLIS = 500;

  private static final long DESTROY_MILLIS = 1_000;

  private final ChildThreads threads;
  private final Runnable interrupt;
  private final Runnable abandon;
  private @Nullable ScheduledFuture<?> next;
  private boolean cancelled;

  StopTimeout(ChildThreads threads, Runnable interrupt, Runnable abandon) {
    this.threads = threads;
    this.interrupt = interrupt;
    this.abandon = abandon;
  }

  /** Starts the timeout. */
  synchronized void begin(Duration limit) {
    next = threads.schedule(this::expire, limit.toMillis());
  }

  private void expire() {
    synchronized (this) {
      if (cancelled) {
        return;
      }
      next = threads.schedule(abandon, GRACE_MILLIS);
    }
    interrupt.run();
  }

  /** Limits the time for the {@code @PreDestroy} methods of an abandoned instance. */
  synchronized void limitDestruction(Runnable expired) {
    next = threads.trySchedule(expired, DESTROY_MILLIS);
  }

  synchronized void cancel() {
    cancelled = true;
    if (next != null) {
      next.cancel(false);
    }
  }
}
