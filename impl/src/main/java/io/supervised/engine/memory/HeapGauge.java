package io.supervised.engine.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects that live objects nearly fill the heap. A collector's figures include garbage, so the gauge confirms a high one with a full
 * collection, which it repeats with exponential backoff. Not thread-safe.
 */
final class HeapGauge {

  private static final double HEAP_LIMIT = 0.75;

  /** For collectors whose old generation is only a part of the heap. */
  private static final double GENERATION_LIMIT = 0.9;

  /** Collectors do not let garbage accumulate this far in normal operation. */
  private static final double SUSPICIOUS = 0.85;

  private static final int PAUSES_BETWEEN_COLLECTIONS = 10;
  private static final long MIN_BACKOFF = TimeUnit.SECONDS.toNanos(2);
  private static final long MAX_BACKOFF = TimeUnit.MINUTES.toNanos(1);

  /** Only the old generation supports a usage threshold. */
  private final Optional<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
      .filter(pool -> pool.getType() == MemoryType.HEAP
          && pool.isUsageThresholdSupported()
          && !pool.getName().contains("Young"))
      .findFirst();

  private long collectedAt = System.nanoTime();
  private long pause;
  private long backoff;
  private boolean low;

  boolean isLow() {
    old.ifPresent(this::measure);
    return low;
  }

  private void measure(MemoryPoolMXBean pool) {
    long heap = Runtime.getRuntime().maxMemory();
    MemoryUsage usage = pool.getUsage();
    MemoryUsage collected = pool.getCollectionUsage();
    double limit = Math.min(
        HEAP_LIMIT * heap, GENERATION_LIMIT * (usage.getMax() < 0 ? heap : usage.getMax()));
    boolean suspicious = low
        || usage.getUsed() > SUSPICIOUS * heap
        || (collected != null && collected.getUsed() > limit);
    long begun = System.nanoTime();
    if (usage.getUsed() <= limit) {
      low = false;
      backoff = 0;
    } else if (suspicious
        && begun - collectedAt >= Math.max(backoff, PAUSES_BETWEEN_COLLECTIONS * pause)) {
      ManagementFactory.getMemoryMXBean().gc();
      low = pool.getUsage().getUsed() > limit;
      backoff = low ? Math.min(MAX_BACKOFF, Math.max(MIN_BACKOFF, 2 * backoff)) : 0;
      collectedAt = System.nanoTime();
      pause = collectedAt - begun;
    }
  }
}
