package io.supervised.engine.child;

import io.supervised.engine.bean.ObservedInstance;
import io.supervised.engine.bean.ObservedInstance.Run;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Counts calls, and forgets them after a minute: of the minute before the present one remains as much as has not passed of this one. Costs
 * a child that nobody calls next to nothing. Thread-safe.
 */
final class RecentCalls implements ObservedInstance.Observer {

  private static final long MINUTE = CallFigures.MINUTE.toNanos();

  private long minute; // by System.nanoTime, so the same for all children
  private long @Nullable [] present; // null while there are none
  private long @Nullable [] before;

  @Override
  public Run begins(Method method) {
    long begun = System.nanoTime();
    return failure -> {
      long now = System.nanoTime();
      ended(now, now - begun, failure != null);
    };
  }

  /** A call has ended. */
  synchronized void ended(long now, long nanos, boolean failed) {
    turn(now);
    if (present == null) {
      present = new long[CallFigures.PLACES];
    }
    present[CallFigures.place(nanos)]++;
    present[CallFigures.NANOS] += nanos;
    if (failed) {
      present[CallFigures.FAILED]++;
    }
  }

  private void turn(long now) {
    long number = Math.floorDiv(now, MINUTE);
    if (number != minute) {
      before = number == minute + 1 ? present : null;
      present = null;
      minute = number;
    }
  }

  /** Takes over what another one has counted, and leaves it without. */
  synchronized void add(RecentCalls over, long now) {
    synchronized (over) {
      turn(now);
      over.turn(now);
      present = sum(present, over.present);
      before = sum(before, over.before);
      over.present = null;
      over.before = null;
    }
  }

  private static long @Nullable [] sum(long @Nullable [] one, long @Nullable [] other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    for (int place = 0; place < one.length; place++) {
      one[place] += other[place];
    }
    return one;
  }

  /** The calls of the last minute. */
  synchronized CallFigures figures(long now) {
    turn(now);
    if (present == null && before == null) {
      return CallFigures.NONE;
    }
    double left = 1 - (double) Math.floorMod(now, MINUTE) / MINUTE;
    double[] counts = new double[CallFigures.PLACES];
    for (int place = 0; place < counts.length; place++) {
      counts[place] =
          (present == null ? 0 : present[place]) + (before == null ? 0 : left * before[place]);
    }
    return new CallFigures(counts);
  }
}
