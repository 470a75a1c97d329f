package io.supervised.engine.store;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Consecutive failures of one operation. The first retry is immediate, and later ones back off exponentially. Not thread-safe. */
final class Retries {

  /** Fewer failures are not reported: a pool may hand out a few broken connections. */
  private static final int PERSISTENT = 4;

  private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int MAX_DOUBLINGS = 20;

  private final Duration maxDelay;
  private int failures;
  private long due = System.nanoTime();

  Retries(Duration maxDelay) {
    this.maxDelay = maxDelay;
  }

  void failed() {
    long delay = failures == 0 ? 0 : FIRST_DELAY_NANOS << Math.min(failures - 1, MAX_DOUBLINGS);
    due = System.nanoTime() + Math.min(delay, maxDelay.toNanos());
    failures++;
  }

  void reset() {
    failures = 0;
    due = System.nanoTime();
  }

  int failures() {
    return failures;
  }

  boolean isPersistent() {
    return failures >= PERSISTENT;
  }

  /** Zero or negative once the next attempt is due. */
  long nanosUntilDue() {
    return due - System.nanoTime();
  }
}
