package io.supervised.engine.segment.memory;

import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects from periodic readings that the heap stays above a limit although the JVM collects it. Usage includes garbage, so a single reading
 * below the limit disproves a shortage, and only collections can confirm one. Not thread-safe.
 */
final class HeapGauge {

  enum Level {
    NORMAL,
    /** Collections do not bring the heap below the limit, but it may hold soft caches that the JVM has yet to clear. */
    HIGH,
    /** The same after the JVM has cleared idle soft references. */
    FULL
  }

  private static final long FIRST_EXPIRY = TimeUnit.MINUTES.toNanos(1);

  private final int limitPercent;
  private final Supplier<Reference<?>> softReferences;
  private @Nullable HeapReading previous;
  private @Nullable Excess excess;

  /** {@code softReferences} creates a soft reference to a new object. */
  HeapGauge(int limitPercent, Supplier<Reference<?>> softReferences) {
    this.limitPercent = limitPercent;
    this.softReferences = softReferences;
  }

  /** {@code now} is monotonic, in nanoseconds. */
  Level measure(HeapReading heap, long now) {
    HeapReading before = previous == null ? heap : previous;
    previous = heap;
    if (heap.oldUsed() <= heap.limit(limitPercent)) {
      excess = null;
      return Level.NORMAL;
    }
    if (excess == null) {
      excess = new Excess(new HeapMark(before, now), softReferences.get());
    }
    return excess.level(before, heap, now);
  }

  /** A period in which all readings exceed the limit. */
  private static final class Excess {

    private final HeapMark start;

    /** The JVM clears soft references in the order of their last use, so this one outlasts those that were idle at the start. */
    private final Reference<?> sentinel;

    private @Nullable HeapMark sentinelCleared;
    private long collectedAt;
    private long expiry = FIRST_EXPIRY;

    Excess(HeapMark start, Reference<?> sentinel) {
      this.start = start;
      this.sentinel = sentinel;
      this.collectedAt = start.time();
    }

    /**
     * An idle node does not collect, so it cannot show that memory was released. Its result therefore expires until the next collection, each
     * time after twice as long, so that a heap that is really full does not keep growing.
     */
    Level level(HeapReading before, HeapReading heap, long now) {
      if (heap.collections() > before.collections()) {
        expiry *= now - collectedAt > expiry ? 2 : 1;
        collectedAt = now;
      }
      if (sentinelCleared == null && sentinel.refersTo(null)) {
        sentinelCleared = new HeapMark(before, now);
      }
      if (now - collectedAt > expiry || !start.isCollectedBy(heap, now)) {
        return Level.NORMAL;
      }
      return sentinelCleared != null && sentinelCleared.isCollectedBy(heap, now)
          ? Level.FULL
          : Level.HIGH;
    }
  }
}
