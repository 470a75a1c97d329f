package io.supervised.engine.segment.memory;

import java.util.concurrent.TimeUnit;

/** A reading and its monotonic time in nanoseconds, from which later readings count the collections. */
record HeapMark(HeapReading heap, long time) {

  /** Incremental and concurrent collectors need several collections, and time for marking, to reclaim the old generation. */
  private static final int COLLECTIONS_TO_CONFIRM = 5;

  private static final long NANOS_TO_CONFIRM = TimeUnit.SECONDS.toNanos(2);

  /** Whether the JVM has since reclaimed what was garbage at this mark. */
  boolean isCollectedBy(HeapReading later, long now) {
    return later.fullCollections() > heap.fullCollections()
        || (later.collections() - heap.collections() >= COLLECTIONS_TO_CONFIRM && isOld(now));
  }

  /** As {@link #isCollectedBy}, and passivations have had time to take effect. */
  boolean isLongCollectedBy(HeapReading later, long now) {
    return isOld(now) && isCollectedBy(later, now);
  }

  private boolean isOld(long now) {
    return now - time >= NANOS_TO_CONFIRM;
  }
}
