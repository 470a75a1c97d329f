package io.supervised.engine.segment;

import io.supervised.engine.core.ExponentialDelay;
import java.time.Duration;

/**
 * The delay before the restart of a child that has ended by itself: the first pause, doubled with each further
 * consecutive end, up to the longest. Half of it is random (jitter), so that children that crashed together do not
 * restart together.
 */
public record Backoff(Duration first, Duration longest) {

  private static final Duration SHORTEST = Duration.ofMillis(1);

  /** From 100 ms to 10 s. */
  public static final Backoff DEFAULT = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /**
   * The backoff after crashes that callers may have caused. Other calls are waiting, so its longest pause is a quarter
   * of this backoff's first one.
   */
  Backoff afterCalls() {
    Duration most = first.dividedBy(4);
    return new Backoff(SHORTEST, most.compareTo(SHORTEST) > 0 ? most : SHORTEST);
  }

  /** The number of consecutive ends; an activation that outlasts the longest pause resets it. */
  int endsInARow(int before, long activeMillis) {
    return delay().failuresAfter(before, activeMillis);
  }

  /**
   * Computes a pause.
   *
   * @param ends the number of consecutive ends, at least 1
   * @param chance a random number from 0 to 1
   */
  Duration pause(int ends, double chance) {
    return Duration.ofMillis(Math.round(delay().after(ends) * (1 + chance) / 2));
  }

  private ExponentialDelay delay() {
    return new ExponentialDelay(first.toMillis(), longest.toMillis());
  }
}
