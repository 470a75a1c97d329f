package io.supervised.job.core;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** What a queue has done within the last hour, for the charts of operators. It is not stored, so a new owner has no earlier intervals. */
public final class Activity {

  /** The length of an interval. */
  public static final long STEP = 30_000_000;

  private static final long RETAINED = 120 * STEP;

  /**
   * One interval. Wire format.
   *
   * @param succeeded the number of such attempts, and likewise {@code failed}
   * @param longestWait of a job that was granted
   */
  public record Interval(long from, long succeeded, long failed, long longestWait) {}

  /** Without those in which nothing has happened. */
  private final NavigableMap<Long, Interval> intervals = new TreeMap<>();

  private long firstInterval = Header.NEVER;

  void turn(long now) {
    firstInterval = Math.min(firstInterval, startOf(now));
  }

  void ended(long now, boolean succeeded) {
    add(new Interval(startOf(now), succeeded ? 1 : 0, succeeded ? 0 : 1, 0));
  }

  void granted(long now, long waited) {
    add(new Interval(startOf(now), 0, 0, Math.max(0, waited)));
  }

  private static long startOf(long time) {
    return time - time % STEP;
  }

  private void add(Interval event) {
    if (!intervals.containsKey(event.from)) {
      intervals.headMap(event.from - RETAINED).clear();
    }
    intervals.merge(
        event.from,
        event,
        (sum, _) -> new Interval(
            sum.from,
            sum.succeeded + event.succeeded,
            sum.failed + event.failed,
            Math.max(sum.longestWait, event.longestWait)));
  }

  /** Without gaps, up to the present one. */
  List<Interval> upTo(long now) {
    return LongStream.iterate(
            Math.max(firstInterval, startOf(now) - RETAINED + STEP),
            from -> from <= now,
            from -> from + STEP)
        .mapToObj(from -> intervals.getOrDefault(from, new Interval(from, 0, 0, 0)))
        .toList();
  }
}
