package io.supervised.engine.registry.store.backend;

import io.supervised.engine.core.ExponentialDelay;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Consecutive failures of one operation. The first retry is immediate, and later ones back off exponentially. Not thread-safe. */
public final class StoreBackoff {

  /** Fewer failures are not reported: a pool may hand out a few broken connections. */
  private static final int PERSISTENT = 4;

  private static final long FIRST_DELAY_MILLIS = 50;

  private final ExponentialDelay delay;
  private int failures;
  private long due = System.nanoTime();

  public StoreBackoff(Duration maxDelay) {
    this.delay = new ExponentialDelay(FIRST_DELAY_MILLIS, maxDelay.toMillis());
  }

  public void failed() {
    due = System.nanoTime()
        + TimeUnit.MILLISECONDS.toNanos(failures == 0 ? 0 : delay.after(failures));
    failures++;
  }

  public void reset() {
    failures = 0;
    due = System.nanoTime();
  }

  public int failures() {
    return failures;
  }

  public boolean isPersistent() {
    return failures >= PERSISTENT;
  }

  /** Zero or negative once the next attempt is due. */
  public long nanosUntilDue() {
    return due - System.nanoTime();
  }
}
