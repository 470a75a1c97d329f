package io.supervised.engine.segment;

import io.supervised.engine.base.retry.Backoff;
import java.time.Duration;

/**
 * The delay before the restart of a child that has ended by itself: the initial delay, doubled with each further
 * consecutive end, up to the maximum. Half of it is random (jitter), so that children that crashed together do not
 * restart together.
 */
public record RestartBackoff(Duration initial, Duration max) {

  private static final Duration MIN_DELAY = Duration.ofMillis(1);

  /** From 100 ms to 10 s. */
  public static final RestartBackoff DEFAULT =
      new RestartBackoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /**
   * The backoff after crashes that callers may have caused. Other calls are waiting, so its maximum delay is a quarter
   * of this backoff's initial one.
   */
  RestartBackoff afterCalls() {
    Duration limit = initial.dividedBy(4);
    return new RestartBackoff(MIN_DELAY, limit.compareTo(MIN_DELAY) > 0 ? limit : MIN_DELAY);
  }

  /** The number of consecutive ends; an activation that outlasts the maximum delay resets it. */
  int consecutiveEnds(int before, long activeMillis) {
    return delay().failuresAfter(before, activeMillis);
  }

  /**
   * Computes a delay.
   *
   * @param ends the number of consecutive ends, at least 1
   * @param random a random number from 0 to 1
   */
  Duration nextDelay(int ends, double random) {
    return Duration.ofMillis(Math.round(delay().after(ends) * (1 + random) / 2));
  }

  /** The sum of the delays after so many consecutive ends, if each has the same random number. */
  public Duration total(int ends, double random) {
    Duration total = Duration.ZERO;
    for (int end = 1; end <= ends; end++) {
      total = total.plus(nextDelay(end, random));
    }
    return total;
  }

  private Backoff delay() {
    return new Backoff(initial.toMillis(), max.toMillis());
  }
}
