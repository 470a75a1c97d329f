package io.supervised.engine.segment.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the heap from the memory pools and collectors of the JVM, whose number, order and names differ between JVMs. Thread-safe. */
final class HeapPools {

  private static final Set<String> FULL_COLLECTORS = Set.of(
      "MarkSweepCompact", "PS MarkSweep", "G1 Old Generation", "global", "global garbage collect");

  private final List<MemoryPoolMXBean> old;

  /** Without the survivor spaces, because OpenJ9 reports its empty one as full. */
  private final List<MemoryPoolMXBean> young;

  /** OpenJ9 includes the space of these pools in the maximum of its old pools. */
  private final List<MemoryPoolMXBean> nursery;

  private final List<GarbageCollectorMXBean> collectors;

  /** Throws {@link UnsupportedOperationException} with the reason if these do not show how much of the heap is live. */
  HeapPools(List<MemoryPoolMXBean> pools, List<GarbageCollectorMXBean> allCollectors) {
    List<MemoryPoolMXBean> heap =
        pools.stream().filter(pool -> pool.getType() == MemoryType.HEAP).toList();
    old = heap.stream().filter(HeapPools::isOld).toList();
    young = heap.stream().filter(pool -> !isOld(pool) && !has(pool, "survivor")).toList();
    nursery = heap.stream().filter(pool -> has(pool, "nursery")).toList();
    List<String> oldNames = old.stream().map(MemoryPoolMXBean::getName).toList();
    collectors = allCollectors.stream()
        // Concurrent collectors count the pauses of each cycle separately.
        .filter(collector -> !collector.getName().endsWith("Pauses")
            && collector.getCollectionCount() >= 0
            && Stream.of(collector.getMemoryPoolNames()).anyMatch(oldNames::contains))
        .toList();
    if (collectors.isEmpty()) {
      throw new UnsupportedOperationException(
          "no collector counts its collections of an old generation among the pools "
              + heap.stream().map(MemoryPoolMXBean::getName).toList());
    }
  }

  static HeapPools ofThisJvm() {
    return new HeapPools(
        ManagementFactory.getMemoryPoolMXBeans(), ManagementFactory.getGarbageCollectorMXBeans());
  }

  /** Old pools support a usage threshold, but so do a young pool of ZGC, of Shenandoah and of OpenJ9's balanced policy. */
  private static boolean isOld(MemoryPoolMXBean pool) {
    return pool.isUsageThresholdSupported() && !has(pool, "young") && !has(pool, "survivor");
  }

  private static boolean has(MemoryPoolMXBean pool, String word) {
    return pool.getName().toLowerCase(Locale.ROOT).contains(word);
  }

  HeapReading read() {
    Runtime runtime = Runtime.getRuntime();
    long max = runtime.maxMemory();
    return read(max - runtime.totalMemory() + runtime.freeMemory(), max);
  }

  /** Reads the counts first, so that the usage is never older than a collection that they include. */
  HeapReading read(long heapFree, long heapMax) {
    long collections = 0;
    long full = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      long count = collector.getCollectionCount();
      collections += count;
      full += FULL_COLLECTORS.contains(collector.getName()) ? count : 0;
    }
    long used = 0;
    long max = 0;
    for (MemoryPoolMXBean pool : old) {
      MemoryUsage usage = pool.getUsage();
      used += usage.getUsed();
      max += usage.getMax() < 0 ? heapMax : usage.getMax();
    }
    max = Math.min(max, heapMax - nurserySize());
    return new HeapReading(
        used + (max < heapMax ? overflow() : 0), max, heapFree, heapMax, collections, full);
  }

  private long nurserySize() {
    return nursery.stream().mapToLong(pool -> pool.getUsage().getCommitted()).sum();
  }

  /** What the last collection has left in the young generation, as it does if an old one of fixed size is full. */
  private long overflow() {
    return young.stream()
        .flatMap(pool -> Stream.ofNullable(pool.getCollectionUsage()))
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }
}
