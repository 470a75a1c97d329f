package io.supervised.engine.segment.memory;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that objects other than the active children keep the heap above its limit, so that passivation frees nothing. The estimate of the
 * children cannot show that, because it omits the fields that are not kept. Only the heap can: it neither shrinks nor grows while children
 * are passivated. Not thread-safe.
 */
final class ForeignData {

  private static final long LIFE_WITHOUT_ROOM = TimeUnit.SECONDS.toNanos(30);

  /** The collection since which the heap has been level. */
  private @Nullable HeapMark level;

  /** The size of the other objects when they were detected. */
  private @Nullable Long detected;

  private long detectedAt;

  boolean isDetected() {
    return detected != null;
  }

  /** Takes a reading after a collection that has left the heap above its limit. All sizes are bytes; a smaller change than the tolerance is none. */
  void exceeded(HeapReading heap, long now, long children, long tolerance) {
    long others = heap.oldUsed() - children;
    if (detected != null && others <= detected + tolerance) {
      return;
    }
    if (detected != null
        || level == null
        || Math.abs(heap.oldUsed() - level.heap().oldUsed()) > tolerance) {
      detected = null;
      level = new HeapMark(heap, now);
    } else if (level.isLongCollectedBy(heap, now)) {
      detected = others;
      detectedAt = now;
    }
  }

  /**
   * Called before {@link #exceeded} while the whole heap is above its limit. Garbage can keep such a heap level too, and children that stay by
   * mistake would cause refusals. A detection therefore counts only while the node refuses anyway, and is repeated.
   */
  void lacksRoom(boolean refusing, long now) {
    if (!refusing || (isDetected() && now - detectedAt > LIFE_WITHOUT_ROOM)) {
      clear();
    }
  }

  /** A collection has brought the heap below its limit. */
  void clear() {
    level = null;
    detected = null;
  }
}
