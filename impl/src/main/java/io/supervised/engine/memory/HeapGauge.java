package io.supervised.engine.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects that live objects nearly fill the heap. A collector's figures include garbage and soft caches, so the gauge reclaims both to
 * confirm a high one, which it repeats with exponential backoff. Not thread-safe.
 */
final class HeapGauge {

  private static final double HEAP_LIMIT = 0.75;

  /** For collectors whose old generation is only a part of the heap. */
  private static final double GENERATION_LIMIT = 0.9;

  /** Collectors do not let garbage accumulate this far in normal operation. */
  private static final double SUSPICIOUS = 0.85;

  private static final int BALLAST_BYTES = 64 << 10;
  private static final int PAUSES_BETWEEN_COLLECTIONS = 10;
  private static final long MIN_BACKOFF = TimeUnit.SECONDS.toNanos(2);
  private static final long MAX_BACKOFF = TimeUnit.MINUTES.toNanos(1);

  /** While memory stays low. Clearing soft references takes several full collections. */
  private static final long CLEARING_INTERVAL = TimeUnit.MINUTES.toNanos(10);

  /** Only the old generation supports a usage threshold. */
  private final Optional<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
      .filter(pool -> pool.getType() == MemoryType.HEAP
          && pool.isUsageThresholdSupported()
          && !pool.getName().contains("Young"))
      .findFirst();

  private long collectedAt = System.nanoTime();
  private long clearedAt;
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
      boolean mayClear = !low || begun - clearedAt >= CLEARING_INTERVAL;
      low = exceedsAfterCollection(pool, limit);
      if (low && mayClear) {
        clearedAt = begun;
        clearSoftReferences(heap);
        low = exceedsAfterCollection(pool, limit);
      }
      backoff = low ? Math.min(MAX_BACKOFF, Math.max(MIN_BACKOFF, 2 * backoff)) : 0;
      collectedAt = System.nanoTime();
      pause = collectedAt - begun;
    }
  }

  private static boolean exceedsAfterCollection(MemoryPoolMXBean pool, double limit) {
    ManagementFactory.getMemoryMXBean().gc();
    return pool.getUsage().getUsed() > limit;
  }

  /**
   * An explicit collection keeps recently used soft references, and may be disabled. Filling the heap with soft ballast forces one that
   * clears them, because the JVM must do so before it throws {@link OutOfMemoryError}.
   */
  private static void clearSoftReferences(long heap) {
    List<SoftReference<byte[]>> ballast = new ArrayList<>();
    do {
      ballast.add(new SoftReference<>(new byte[BALLAST_BYTES]));
    } while (!ballast.get(0).refersTo(null) && ballast.size() < heap / BALLAST_BYTES);
    ballast.forEach(SoftReference::clear);
  }
}
