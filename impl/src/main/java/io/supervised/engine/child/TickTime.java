package io.supervised.engine.child;

import java.time.Duration;
import java.time.Instant;

/** Validates the time up to which ticks have run, which comes from the wall clock of the node that ran the last one. */
public final class TickTime {

  /** The tolerated clock skew. If a clock is further ahead, ticks run twice; if less, none runs for the duration of the skew. */
  private static final Duration MOST_AHEAD = Duration.ofHours(1);

  private TickTime() {}

  /** Whether ticks before the recorded time have run; false if the clock that recorded it must have been wrong. */
  public static boolean isCredible(Instant noted, Instant now) {
    return !noted.isAfter(now.plus(MOST_AHEAD));
  }
}
