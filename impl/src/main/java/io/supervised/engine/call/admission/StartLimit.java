package io.supervised.engine.call.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the starts that calls have caused on this node to about as many as it completes in half a second. A start
 * cannot be withdrawn, so a longer queue would create entities for callers that have given up. Thread-safe.
 */
final class StartLimit {

  /** This many starts are always allowed, because a node has as many threads for them. */
  static final int MIN_LIMIT = 64;

  /** The queue of starts takes about this long, which is a small part of a usual deadline. */
  private static final long WINDOW = TimeUnit.MILLISECONDS.toNanos(500);

  /** A start that hangs, or whose end is not reported, gives up its place this long after it was expected to end. */
  private static final long MAX_AGE = TimeUnit.SECONDS.toNanos(2);

  /** The end of a start that has given up its place is still measured up to this age. */
  private static final long MAX_MEASURED = TimeUnit.SECONDS.toNanos(10);

  /** A waiting call is refused with less than this many mean starts left, because it must also run. */
  private static final double STARTS_TO_WAIT = 1.5;

  /** A waiting call begins a start only with this many mean starts left, because their durations vary. */
  private static final double STARTS_TO_BEGIN = 1.125;

  /** The mean reflects about this many starts, so that a single slow one changes it little. */
  private static final int MEAN_OF = 8;

  /** For this long, free places are left to the waiting calls, which ask again every few milliseconds. */
  private static final long PRECEDENCE = TimeUnit.MILLISECONDS.toNanos(100);

  private final Map<String, Long> startingSince = new HashMap<>();
  private final Map<String, Long> measuredSince = new HashMap<>();
  private long slowInARow;
  private long windowStart;
  private int completed;
  private int completedBefore;
  private long meanDuration;
  private long lastWait;

  StartLimit(long now) {
    lastWait = now - WINDOW;
    windowStart = now;
  }

  /** Decides on a call; {@code hasWaited} says whether the last decision on it was to wait. */
  synchronized Decision decide(String child, long deadline, boolean hasWaited, long now) {
    if (now - windowStart >= WINDOW) {
      completedBefore = now - windowStart < 2 * WINDOW ? completed : 0;
      completed = 0;
      windowStart = now;
      startingSince.values().removeIf(since -> now - since > meanDuration + MAX_AGE);
      measuredSince.values().removeIf(since -> now - since > MAX_MEASURED);
    }
    if (startingSince.containsKey(child)) {
      return Decision.ADMIT;
    } else if (hasWaited
        && deadline - now < Math.min(meanDuration, WINDOW) * STARTS_TO_WAIT + Overload.REPLY_TIME) {
      return Decision.LACKS_TIME;
    }
    if (startingSince.size() >= MIN_LIMIT + Math.max(completed, completedBefore)) {
      lastWait = now;
      return Decision.WAIT;
    }
    // A call that is too late for slow starts keeps waiting, because they may become faster.
    boolean mayStart = hasWaited
        ? deadline - now > meanDuration * STARTS_TO_BEGIN + Overload.REPLY_TIME
        : now - lastWait > PRECEDENCE;
    return mayStart ? Decision.ADMIT : Decision.WAIT;
  }

  synchronized void begin(String child, long now) {
    measuredSince.put(child, startingSince.computeIfAbsent(child, first -> now));
  }

  synchronized void cancel(String child) {
    startingSince.remove(child);
    measuredSince.remove(child);
  }

  /** Reports that a start has succeeded or failed. */
  synchronized void end(String child, long now) {
    startingSince.remove(child);
    Long since = measuredSince.remove(child);
    if (since != null) {
      slowInARow = now - since > WINDOW ? slowInARow + 1 : 0;
      boolean staysSlow = slowInARow > MIN_LIMIT;
      completed += staysSlow ? 0 : 1; // a queue would make them slower still
      // Capped, because the first starts of a JVM take far longer than the next ones will.
      meanDuration +=
          (Math.min(now - since, staysSlow ? MAX_MEASURED : WINDOW) - meanDuration) / MEAN_OF;
    }
  }
}
