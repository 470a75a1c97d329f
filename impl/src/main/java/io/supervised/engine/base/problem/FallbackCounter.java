package io.supervised.engine.base.problem;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Counts how often a slower path replaces the usual one. Reports the total the first time, and then at most once a minute. Thread-safe. */
public final class FallbackCounter {

  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LongConsumer report;
  private long total;
  private long reportedAt;

  public FallbackCounter(LongConsumer report) {
    this.report = report;
  }

  public synchronized void count() {
    long now = System.nanoTime();
    if (++total == 1 || now - reportedAt >= INTERVAL_NANOS) {
      reportedAt = now;
      report.accept(total);
    }
  }
}
