package io.supervised.engine.segment;

import io.supervised.engine.core.ExponentialDelay;
import java.time.Duration;

/**
 * How long a child that has ended by itself waits for its restart: the first pause, doubled with each further end in a row, up to the
 * longest. Half of it is left to chance, so that children which have crashed together do not start together.
 */
public record Backoff(Duration first, Duration longest) {

  private static final Duration SHORTEST = Duration.ofMillis(1);

  /** From 100 ms to 10 s. */
  public static final Backoff DEFAULT = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /** After crashes for which callers may be to blame: other calls wait, so the longest pause is a quarter of the first one of this. */
  Backoff afterCalls() {
    Duration most = first.dividedBy(4);
    return new Backoff(SHORTEST, most.compareTo(SHORTEST) > 0 ? most : SHORTEST);
  }

  /** The number of ends in a row, which an activation longer than the longest pause begins anew. */
  int endsInARow(int before, long activeMillis) {
    return delay().failuresAfter(before, activeMillis);
  }

  /**
   * A pause.
   *
   * @param ends in a row, at least 1
   * @param chance from 0 to 1
   */
  Duration pause(int ends, double chance) {
    return Duration.ofMillis(Math.round(delay().after(ends) * (1 + chance) / 2));
  }

  private ExponentialDelay delay() {
    return new ExponentialDelay(first.toMillis(), longest.toMillis());
  }
}
