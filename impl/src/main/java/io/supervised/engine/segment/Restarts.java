package io.supervised.engine.segment;

import io.supervised.RestartLimit;
import io.supervised.engine.child.Ending;
import io.supervised.engine.child.Exit;
import io.supervised.engine.registry.ChildEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Counts the restarts of a child: total, recent and consecutive. Not thread-safe. */
final class Restarts {

  private long all;
  private int inARow;
  private boolean byCalls; // whether calls caused the consecutive ones
  private List<Instant> lately = List.of();

  /** The total since a user last started the child. */
  long all() {
    return all;
  }

  /** The times of the restarts that count towards the limit. */
  List<Instant> lately() {
    return lately;
  }

  /** The delay before the next restart. */
  Duration pause(Backoff backoff, double chance) {
    return (byCalls ? backoff.afterCalls() : backoff).pause(inARow, chance);
  }

  /** Resets all counts when a user starts the child. */
  void begin() {
    all = 0;
    forgive();
  }

  /** Resets the restart budget and the backoff when a user restarts the child. */
  void forgive() {
    inARow = 0;
    lately = List.of();
  }

  /** Continues counting from an entry that another holder has written. */
  void adopt(ChildEntry entry) {
    if (entry.report() != null) {
      all = Math.max(all, entry.report().restarts());
      lately = entry.history().lately();
      inARow = Math.max(inARow, lately.size());
    }
  }

  /**
   * Records that the child has ended by itself.
   *
   * @param now the wall-clock time, which may differ from that of other holders
   * @param ofOthers the restart times of other children that count towards the same limit
   * @return whether the child may be restarted; if so, the restart is counted
   */
  boolean another(
      RestartLimit limit, Backoff backoff, Ending ending, Instant now, List<Instant> ofOthers) {
    count(ending, backoff);
    if (!limit.isUnlimited()) {
      List<Instant> counting = within(limit, now, lately);
      if (counting.size() + within(limit, now, ofOthers).size() >= limit.maxRestarts()) {
        return false;
      }
      counting.add(now);
      lately = List.copyOf(counting);
    }
    all++;
    return true;
  }

  /**
   * Crashes caused by calls form a series of their own, so that no caller can impose the backoff of a child that cannot
   * start.
   */
  private void count(Ending ending, Backoff backoff) {
    boolean byCall = ending.exit() == Exit.CRASHED_BY_CALL;
    Backoff kind = byCall ? backoff.afterCalls() : backoff;
    inARow = kind.endsInARow(byCall == byCalls ? inARow : 0, ending.activeMillis());
    byCalls = byCall;
  }

  /** Records a start that was not attempted: it does not count as a restart, but the next pause is longer. */
  void notTried() {
    inARow = byCalls ? 1 : inARow + 1;
    byCalls = false;
  }

  private static List<Instant> within(RestartLimit limit, Instant now, List<Instant> times) {
    Instant begin = now.minus(limit.window());
    List<Instant> counting = new ArrayList<>();
    for (Instant each : times) {
      if (each.isAfter(now)) {
        counting.add(now); // recorded by a clock that was ahead
      } else if (each.isAfter(begin)) {
        counting.add(each);
      }
    }
    return counting;
  }
}
