package io.supervised.engine.child.ledger;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The delays before the further attempts of the application's work: deliveries, steps and jobs. */
public enum RetryDelays {
  /** Adds up to a quarter at random, so that work which has failed together does not return together. */
  SPREAD,
  /** For a test that controls the clock. */
  EXACT;

  private static final int SHARES = 1_000;

  /** Doubles the first delay with each further failure, up to the longest. The result is never less than the first. */
  public Duration after(Duration first, Duration longest, int failures) {
    long factor = 1L << Math.clamp(failures - 1L, 0, 62);
    if (first.compareTo(longest.dividedBy(factor)) > 0) {
      return first.compareTo(longest) > 0 ? first : longest;
    }
    Duration doubled = first.multipliedBy(factor);
    Duration room = Collections.min(List.of(doubled.dividedBy(4), longest.minus(doubled)));
    return this == EXACT
        ? doubled
        : doubled.plus(
            room.dividedBy(SHARES).multipliedBy(ThreadLocalRandom.current().nextInt(SHARES + 1)));
  }
}
