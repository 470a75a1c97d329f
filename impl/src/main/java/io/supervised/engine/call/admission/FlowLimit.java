package io.supervised.engine.call.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the calls in flight of one flow, once its answers show that it is overloaded.
 *
 * <p>The evidence is the latency of the fastest answer in each window, as in CoDel. It must have grown in several
 * consecutive windows, to half the deadline. A pause or a slow call raises it only once. By Little's law, the calls in
 * flight divided by the rate of answers then predict the latency of a new call. Thread-safe.
 */
final class FlowLimit {

  // A window has at least this length and this many answers, so that its rate is no accident.
  private static final long MIN_WINDOW = TimeUnit.MILLISECONDS.toNanos(250);
  private static final int MIN_ANSWERS = 4;

  /** One pause can raise the latency of two windows, so a limit needs one more. */
  private static final int WINDOWS_OF_EVIDENCE = 3;

  /** A latency that grows by less than this share of the window's length is taken for noise. */
  private static final double MIN_GROWTH = 1.0 / 16;

  /** A wait for less than this share of the deadline is no sign of overload, because a burst may cause it. */
  private static final double LONG_WAIT_SHARE = 0.5;

  /** An answer after this share of the deadline counts as a miss, so that the limit shrinks before calls time out. */
  private static final double NEAR_MISS_SHARE = 0.95;

  /** The weight that earlier windows keep when one closes, so that the rate reflects about four of them. */
  private static final double DECAY = 0.75;

  /** Admitted calls may wait for at most this share of their deadline. The rest allows for errors of the rate. */
  private static final double MAX_SHARE = 0.8;

  /** The first share for the queues of a node, which are less predictable than a mailbox. */
  private static final double NODE_SHARE = 0.2;

  /** With a smaller share, the host could run out of work. */
  private static final double MIN_SHARE = 0.1;

  // The share grows slowly with each window, and shrinks fast after a miss, as a TCP window does.
  private static final double SHARE_STEP = 0.005;
  private static final double SHARE_KEPT_AFTER_MISS = 0.7;

  private final Map<String, Integer> byChild = new HashMap<>();
  private int inFlight;

  // the open window
  private long windowStart;
  private int answers;
  private long fastest = Long.MAX_VALUE;
  private boolean missedDeadline;

  // the closed windows
  private long latency;
  private int worseningWindows;
  private double recentAnswers;
  private double recentNanos;
  private double lastRate;
  private double rateBefore;

  // the limit
  private long limitedUntil;
  private double share;
  private long shareSetAt;

  FlowLimit(long now) {
    windowStart = now;
    limitedUntil = now - Overload.LONG_AGO;
  }

  /**
   * Whether a call with that much time may begin.
   *
   * @param hasQueue whether a {@link SendWindow} has other evidence, which comes earlier
   */
  synchronized boolean admits(String child, long timeout, boolean hasQueue, long now) {
    double rate = recentAnswers / Math.max(1, recentNanos);
    if (!isLimited(now)) {
      // A pause lowers the mean and the rate of one window, but not those of two windows.
      double bestRate = Math.max(rate, Math.max(lastRate, rateBefore));
      boolean worsens =
          worseningWindows >= WINDOWS_OF_EVIDENCE && latency >= timeout * LONG_WAIT_SHARE;
      if (!(worsens || (hasQueue && bestRate > 0)) || inFlight < bestRate * timeout) {
        return true;
      }
      share = byChild.size() < Overload.MANY_CHILDREN ? MAX_SHARE : NODE_SHARE;
      shareSetAt = now;
    }
    double limit = rate * share * timeout;
    int own = byChild.getOrDefault(child, 0);
    boolean hasFairPart = own == 0
        ? byChild.size() >= Math.max(limit, Overload.MANY_CHILDREN)
        : own + 1 > limit / byChild.size();
    if (inFlight < limit || !hasFairPart) {
      return true;
    }
    limitedUntil = Overload.endAfter(now, timeout);
    return false;
  }

  synchronized void begin(String child) {
    inFlight++;
    byChild.merge(child, 1, Integer::sum);
  }

  /** Ends a call; {@code answered} is false if it was refused or withdrawn, or has timed out. */
  synchronized void end(String child, long begun, long timeout, boolean answered, long now) {
    inFlight--;
    byChild.computeIfPresent(child, (same, count) -> count == 1 ? null : count - 1);
    if (now - begun > timeout * (answered ? NEAR_MISS_SHARE : LONG_WAIT_SHARE)) {
      missedDeadline = true;
      if (isLimited(now)) { // the room that the call leaves is no sign of recovery
        limitedUntil = Overload.endAfter(now, timeout);
      }
      if (begun - shareSetAt > 0) { // an earlier call says nothing about the present share
        share = Math.max(MIN_SHARE, share * SHARE_KEPT_AFTER_MISS);
        shareSetAt = now;
      }
    }
    if (answered) {
      fastest = Math.min(fastest, now - begun);
      if (++answers >= MIN_ANSWERS && now - windowStart >= MIN_WINDOW) {
        closeWindow(now);
      }
    }
  }

  private void closeWindow(long now) {
    long length = now - windowStart;
    boolean worse = missedDeadline || fastest > latency + length * MIN_GROWTH;
    worseningWindows = worse ? worseningWindows + 1 : 0;
    latency = fastest;
    rateBefore = lastRate;
    lastRate = (double) answers / length;
    recentAnswers = recentAnswers * DECAY + answers;
    recentNanos = recentNanos * DECAY + length;
    share = Math.min(MAX_SHARE, share + SHARE_STEP);
    windowStart = now;
    answers = 0;
    fastest = Long.MAX_VALUE;
    missedDeadline = false;
  }

  private boolean isLimited(long now) {
    return limitedUntil - now > 0;
  }

  synchronized boolean isIdle(long now) {
    return inFlight == 0 && !isLimited(now);
  }
}
