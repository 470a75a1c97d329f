package io.supervised.engine.call.admission;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a call that has waited for its turn can still finish, from the durations of the last calls of its
 * method to its child that had to wait too. Otherwise an overloaded child would begin each call just before its
 * deadline, and answer none.
 *
 * <p>A child is <em>strained</em> for a while after one of these calls has missed its deadline or was refused. Its
 * calls then need a margin. Other children are affected only if many are strained, which shows that the node is
 * overloaded. Thread-safe.
 */
final class ServiceTimes {

  /** Under strain, a call is refused with this share of its time left, so that the refusal arrives in time. */
  static final double MARGIN_SHARE = 0.1;

  /** Under strain, a call also needs this multiple of the median duration, because half of the calls take longer. */
  private static final int MEDIANS_NEEDED = 2;

  /** Two slow calls among this many do not raise the median. */
  private static final int SAMPLES = 5;

  /** A call is measured if it has waited for this share of its time, so that a light load pays nothing. */
  private static final double SAMPLED_WAIT_SHARE = 0.05;

  /** Without strain, only this share of a call's time is kept for its reply, so that a burst can use the rest. */
  private static final double REPLY_SHARE = 0.02;

  /** Children are forgotten at most this often, because the search visits all of them. */
  private static final long FORGET_INTERVAL = TimeUnit.SECONDS.toNanos(1);

  private final Map<Object, MethodTimes> byMethod = new ConcurrentHashMap<>();

  /** Whether a call that begins at that time has waited long enough to be measured. */
  static boolean isSample(long arrived, long deadline, long begun) {
    return begun - arrived > (deadline - arrived) * SAMPLED_WAIT_SHARE;
  }

  /** Records the end of a call for which {@link #isSample} holds. */
  void record(String child, Object method, long arrived, long deadline, long begun, long now) {
    timesOf(method, now).add(child, now - begun, deadline - arrived, now - deadline >= 0, now);
  }

  /** Records that a call has expired before its turn. */
  void expired(String child, Object method, long arrived, long deadline, long now) {
    timesOf(method, now).strain(child, deadline - arrived, now);
  }

  /** Whether a waiting call should be refused; never in the first half of its time. */
  boolean isTooLate(String child, Object method, long arrived, long deadline, long now) {
    MethodTimes times = now - arrived > deadline - now ? byMethod.get(method) : null;
    return times != null && times.refuses(child, deadline - now, deadline - arrived, now);
  }

  private MethodTimes timesOf(Object method, long now) {
    return byMethod.computeIfAbsent(method, first -> new MethodTimes(now));
  }

  private static final class MethodTimes {
    private final Map<String, Recent> byChild = new HashMap<>();
    private final Recent ofNode;

    /** The ends of the strain of the children that were strained last, oldest first. */
    private final Map<String, Long> lastStrained = new LinkedHashMap<>();

    private long forgottenAt;

    MethodTimes(long now) {
      ofNode = new Recent(now);
      forgottenAt = now;
    }

    synchronized void add(String child, long duration, long timeout, boolean missed, long now) {
      Recent own = retain(child, timeout, now);
      own.add(duration, timeout, now);
      ofNode.add(duration, timeout, now);
      if (missed && ofNode.isMeasured(timeout, now)) {
        strain(child, timeout, now);
      }
    }

    synchronized void strain(String child, long timeout, long now) {
      long until = Overload.endAfter(now, timeout);
      retain(child, timeout, now).strainedUntil = until;
      lastStrained.remove(child);
      lastStrained.put(child, until);
      if (lastStrained.size() == Overload.MANY_CHILDREN) {
        var oldest = lastStrained.values().iterator();
        ofNode.strainedUntil = oldest.next();
        oldest.remove();
      }
    }

    synchronized boolean refuses(String child, long left, long timeout, long now) {
      Recent own = byChild.get(child);
      boolean late;
      if (ofNode.isStrained(now)) {
        Recent known = own != null && own.isMeasured(timeout, now) ? own : ofNode;
        late = left < known.neededUnderStrain(timeout, now);
      } else {
        late = own != null && own.refuses(left, timeout, now);
      }
      if (late) {
        strain(child, timeout, now);
      }
      return late;
    }

    /** Returns the record of a child, which is kept for the time of one more call. */
    private Recent retain(String child, long timeout, long now) {
      if (now - forgottenAt > FORGET_INTERVAL) {
        forgottenAt = now;
        byChild.values().removeIf(recent -> now - recent.keptUntil > 0);
      }
      Recent own = byChild.computeIfAbsent(child, first -> new Recent(now));
      own.keptUntil = now + Math.max(timeout, own.keptUntil - now);
      return own;
    }
  }

  /** The last durations of one method. Guarded by its {@link MethodTimes}. */
  private static final class Recent {
    private final long[] durations = new long[SAMPLES];
    private long count;
    private long shortest;
    private long median;
    private long lastEnd;
    long strainedUntil;
    long keptUntil;

    Recent(long now) {
      lastEnd = now;
      strainedUntil = now - Overload.LONG_AGO;
      keptUntil = now;
    }

    /** Ignores a call that ran mostly before the end of the last sample, because one pause may have delayed both. */
    void add(long duration, long timeout, long now) {
      if (now - lastEnd > timeout) {
        count = 0;
      } else if (count > 0 && now - lastEnd < duration / 2) {
        return;
      }
      lastEnd = now;
      durations[(int) (count++ % SAMPLES)] = duration;
      long[] sorted = durations.clone();
      Arrays.sort(sorted);
      shortest = sorted[0];
      median = sorted[SAMPLES / 2];
    }

    boolean isMeasured(long timeout, long now) {
      return count >= SAMPLES && now - lastEnd <= timeout;
    }

    boolean isStrained(long now) {
      return strainedUntil - now > 0;
    }

    boolean refuses(long left, long timeout, long now) {
      long reply = Math.min((long) (timeout * REPLY_SHARE), Overload.REPLY_TIME);
      return isStrained(now)
          ? left < neededUnderStrain(timeout, now)
          : isMeasured(timeout, now) && left < shortest + reply;
    }

    long neededUnderStrain(long timeout, long now) {
      return (isMeasured(timeout, now) ? MEDIANS_NEEDED * median : 0)
          + (long) (timeout * MARGIN_SHARE);
    }
  }
}
