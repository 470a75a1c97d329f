package io.supervised.engine.child.timer;

import java.time.Duration;
import java.time.Instant;

/** Validates the time up to which ticks have run, which comes from the wall clock of the node that ran the last one. */
public final class TickTime {

  /** The tolerated clock skew. If a clock is further ahead, ticks run twice; if less, none runs for the duration of the skew. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  private TickTime() {}

  /** Whether ticks before the recorded time have run; false if the clock that recorded it must have been wrong. */
  public static boolean isPlausible(Instant recorded, Instant now) {
    return !recorded.isAfter(now.plus(MAX_CLOCK_SKEW));
  }
}
