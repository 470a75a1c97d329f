package io.supervised.engine.registry.store.backend;

import io.supervised.engine.base.retry.Backoff;
import java.util.concurrent.TimeUnit;

/** Consecutive failures of one operation. The first retry is immediate, and later ones back off exponentially. Not thread-safe. */
public final class StoreBackoff {

  public static final Backoff WRITE = upTo(2_000);
  public static final Backoff ISOLATED_WRITE = upTo(10_000);
  public static final Backoff SYNCHRONIZATION = upTo(10_000);
  public static final Backoff MIGRATION = upTo(30_000);
  public static final Backoff INDEXING = upTo(60_000);

  /** Fewer failures are not reported: a pool may hand out a few broken connections. */
  private static final int PERSISTENT = 4;

  private final Backoff delay;
  private int failures;
  private long due = System.nanoTime();

  public StoreBackoff(Backoff delay) {
    this.delay = delay;
  }

  private static Backoff upTo(long maxMillis) {
    return new Backoff(50, maxMillis);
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
