package io.supervised.engine.segment.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The JVM's heap figures at one moment, in bytes.
 *
 * @param oldUsed the old generation including garbage, or the whole heap if the collector has no generations
 * @param collections how many collections so far could have reclaimed a part of the old generation
 * @param fullCollections how many of those have reclaimed all garbage
 */
record HeapReading(
    long oldUsed,
    long oldMax,
    long heapFree,
    long heapMax,
    long collections,
    long fullCollections) {

  /** For collectors whose old generation is only a part of the heap: beyond this, every collection is a full one. */
  private static final double OLD_GENERATION_LIMIT = 0.95;

  private static final Set<String> FULL_COLLECTORS =
      Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");

  /** Only the old generation supports a usage threshold, except with generational ZGC and Shenandoah. */
  private static final Optional<MemoryPoolMXBean> OLD =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP
              && pool.isUsageThresholdSupported()
              && !pool.getName().contains("Young"))
          .findFirst();

  /** Concurrent collectors count the pauses of each cycle separately. */
  private static final List<GarbageCollectorMXBean> COLLECTORS =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> !collector.getName().endsWith("Pauses")
              && OLD.filter(old -> List.of(collector.getMemoryPoolNames()).contains(old.getName()))
                  .isPresent())
          .toList();

  /** Reads the counts first, so that the usage is never older than a collection that they include. */
  static HeapReading take() {
    long collections = 0;
    long full = 0;
    for (GarbageCollectorMXBean collector : COLLECTORS) {
      long count = collector.getCollectionCount();
      collections += count;
      full += FULL_COLLECTORS.contains(collector.getName()) ? count : 0;
    }
    Runtime runtime = Runtime.getRuntime();
    long max = runtime.maxMemory();
    Optional<MemoryUsage> old = OLD.map(MemoryPoolMXBean::getUsage);
    return new HeapReading(
        old.map(MemoryUsage::getUsed).orElse(0L),
        old.map(MemoryUsage::getMax).filter(bytes -> bytes > 0).orElse(max),
        max - runtime.totalMemory() + runtime.freeMemory(),
        max,
        collections,
        full);
  }

  /** The size of the old generation that a percentage of the heap allows. */
  long limit(int percent) {
    return (long) Math.min(percent / 100.0 * heapMax, OLD_GENERATION_LIMIT * oldMax);
  }
}
