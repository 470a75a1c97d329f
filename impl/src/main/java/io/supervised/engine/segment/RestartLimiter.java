package io.supervised.engine.segment;

import io.supervised.RestartLimit;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.registry.ChildEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Counts the restarts of a child: total, recent and consecutive. Not thread-safe. */
final class RestartLimiter {

  private long total;
  private int consecutive;
  private boolean byCalls; // whether calls caused the consecutive ones
  private List<Instant> recent = List.of();

  /** The total since a user last started the child. */
  long total() {
    return total;
  }

  /** The times of the restarts that count towards the limit. */
  List<Instant> recent() {
    return recent;
  }

  /** The delay before the next restart. */
  Duration nextDelay(RestartBackoff backoff, double random) {
    return (byCalls ? backoff.afterCalls() : backoff).nextDelay(consecutive, random);
  }

  /** Resets all counts when a user starts the child. */
  void reset() {
    total = 0;
    resetBudget();
  }

  /** Resets the restart budget and the backoff when a user restarts the child. */
  void resetBudget() {
    consecutive = 0;
    recent = List.of();
  }

  /** Continues counting from an entry that another holder has written. */
  void adopt(ChildEntry entry) {
    if (entry.report() != null) {
      total = Math.max(total, entry.report().restarts());
      recent = entry.history().recentRestarts();
      consecutive = Math.max(consecutive, recent.size());
    }
  }

  /**
   * Records that the child has ended by itself.
   *
   * @param now the wall-clock time, which may differ from that of other holders
   * @param ofOthers the restart times of other children that count towards the same limit
   * @return whether the child may be restarted; if so, the restart is counted
   */
  boolean tryRestart(
      RestartLimit limit,
      RestartBackoff backoff,
      ActivationOutcome ending,
      Instant now,
      List<Instant> ofOthers) {
    count(ending, backoff);
    if (!limit.isUnlimited()) {
      List<Instant> counting = within(limit, now, recent);
      if (counting.size() + within(limit, now, ofOthers).size() >= limit.maxRestarts()) {
        return false;
      }
      counting.add(now);
      recent = List.copyOf(counting);
    }
    total++;
    return true;
  }

  /**
   * Crashes caused by calls and reloads form a series of their own, so that no caller can impose the backoff of a child that cannot
   * start.
   */
  private void count(ActivationOutcome ending, RestartBackoff backoff) {
    boolean byCall =
        ending.exit() == ExitReason.CRASHED_BY_CALL || ending.exit() == ExitReason.RELOADED;
    RestartBackoff kind = byCall ? backoff.afterCalls() : backoff;
    consecutive = kind.consecutiveEnds(byCall == byCalls ? consecutive : 0, ending.activeMillis());
    byCalls = byCall;
  }

  /** Records a reload or a start that was not attempted: it does not count as a restart, but the next delay is longer. */
  void recordUncounted(ActivationOutcome ending, RestartBackoff backoff) {
    if (ending.exit() == ExitReason.RELOADED) {
      count(ending, backoff);
    } else {
      consecutive = byCalls ? 1 : consecutive + 1;
      byCalls = false;
    }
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
