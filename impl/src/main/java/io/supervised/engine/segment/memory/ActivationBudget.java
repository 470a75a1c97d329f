package io.supervised.engine.segment.memory;

import io.supervised.engine.child.executor.ActivationRoom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the {@link ActivationRoom} the active children may keep. A collection shows how much heap is
 * left, and the room's own estimate covers the time until the next one. Not thread-safe.
 */
final class ActivationBudget {

  /** Passivation aims at this share of the limit. The rest is for calls, failovers and errors of the estimate. */
  private static final double TARGET = 0.7;

  /** Children that take less than this share of the limit are not the cause, and stay for as long as they fit. */
  private static final double MODEST = 0.25;

  /** The limit in margins. Starts may exceed the budget by one margin, or by two if they have a caller. */
  private static final int MARGINS_PER_LIMIT = 16;

  /** While no child can be passivated, each check adds this part of a margin, because the heap may only hold garbage. */
  private static final int STEPS_PER_MARGIN = 256;

  /** A JVM that does not collect for this long has room, whatever its last collection has left. */
  private static final long EXPIRY = TimeUnit.MINUTES.toNanos(1);

  private final int limitPercent;
  private final ActivationRoom room;
  private final ForeignData foreign = new ForeignData();

  private @Nullable HeapReading previous;
  private long collectedAt;
  private long budget;
  private long margin;
  private long uncalledLimit;

  /** The highest estimate since the old generation last shrank. Passivated children stay there as garbage until then. */
  private long peak;

  ActivationBudget(int limitPercent, ActivationRoom room) {
    this.limitPercent = limitPercent;
    this.room = room;
  }

  /** Takes a reading and the monotonic time in nanoseconds. Returns whether the reading reveals a new shortage. */
  boolean measure(HeapReading heap, long now, boolean refusing) {
    HeapReading before = previous;
    previous = heap;
    long limit = heap.limit(limitPercent);
    long target = (long) (TARGET * limit);
    boolean full = before != null && heap.fullCollections() > before.fullCollections();
    margin = limit / MARGINS_PER_LIMIT;
    peak = before == null || full || heap.oldUsed() < before.oldUsed()
        ? room.used()
        : Math.max(peak, room.used());

    if (before != null && heap.collections() == before.collections()) {
      long proven = room.used() + target - (heap.heapMax() - heap.heapFree());
      budget = Math.max(budget, Math.max(proven, now - collectedAt > EXPIRY ? margin : 0));
      return false;
    }
    collectedAt = now;
    boolean hadRoom = budget > 0;
    if (before == null || heap.oldUsed() <= limit) {
      foreign.clear();
      long others = heap.oldUsed() - peak;
      long modest = Math.min(modest(heap), limit - margin - others);
      // Below the limit, the children keep a margin, however much other applications take.
      budget = Math.max(margin, Math.max(modest, target - others));
      return false;
    }
    if (heap.roomBelow(limitPercent) <= 0) {
      foreign.lacksRoom(refusing, now);
    }
    foreign.exceeded(heap, now, room.used(), margin / 2);
    budget = foreign.isDetected() ? besideForeignData(heap) : 0;
    return budget == 0 && (full || hadRoom);
  }

  /** The children keep a margin unless the heap is almost exhausted, and may take half of the room that the whole heap has. */
  private long besideForeignData(HeapReading heap) {
    long least = Math.max(1, Math.min(margin, heap.roomBelow(100) / 4));
    return Math.max(least, Math.min(modest(heap), room.used() + heap.roomBelow(limitPercent) / 2));
  }

  private long modest(HeapReading heap) {
    return (long) (MODEST * heap.limit(limitPercent));
  }

  /** Whether passivation has been found to free nothing. */
  boolean isBesideForeignData() {
    return foreign.isDetected();
  }

  /** Whether other objects have filled only an old generation of fixed size, so that the heap still has room for children. */
  boolean hasRoomBesideOthers(HeapReading heap) {
    return heap.roomBelow(limitPercent) > 0 && room.pinned() <= margin;
  }

  /** The bytes of the room that passivation should release; all of them while a node refuses children, if that frees anything. */
  long surplus(boolean refusing) {
    return room.used() - bytes(refusing);
  }

  /** Whether starts without a caller would wait. */
  boolean isExhausted(boolean refusing) {
    return surplus(refusing) >= margin;
  }

  /** Below the limit, the pinned children leave a margin for the others, which would otherwise wait in vain. */
  private long bytes(boolean refusing) {
    if (foreign.isDetected()) {
      return Math.max(budget, room.pinned() + Math.min(budget, margin));
    }
    return refusing || budget == 0 ? 0 : Math.max(budget, room.pinned() + margin);
  }

  /**
   * Limits the starts, and the growth of states. Only a node that refuses children holds them for good. On any other, a called child waits at most
   * for the next passivation.
   */
  void limitStarts(boolean refusing, boolean passivating) {
    long uncalled = bytes(refusing) + margin;
    long called = uncalled + margin;
    if (passivating) {
      called = Math.max(called, room.used());
    } else if (!refusing) {
      called = Long.MAX_VALUE;
      long reached = Math.max(room.used() - margin, Math.min(uncalledLimit, room.used()));
      uncalled = Math.max(uncalled, reached + margin / STEPS_PER_MARGIN);
    }
    uncalledLimit = uncalled;
    room.limit(uncalled, called);
    room.limitGrowth(margin, passivating);
  }
}
