package io.supervised.junit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The time of a test cluster. Timers see the system clock plus the time that has elapsed, and deliveries also see the jumps. All nodes share
 * it, so that a change reaches them at the same instant. Thread-safe.
 */
final class ClusterClock implements InstantSource {

  private static final Duration LONGEST_JUMP = ChronoUnit.MILLENNIA.getDuration();

  private Duration jumped = Duration.ZERO;
  private Duration elapsed = Duration.ZERO;
  private @Nullable Instant stoppedAt;

  synchronized void advance(Duration time) {
    if (time.isNegative() || time.compareTo(LONGEST_JUMP) > 0) {
      throw new IllegalArgumentException(
          "Cannot advance the time by " + time + ". Pass 0 to 1,000 years");
    }
    jumped = jumped.plus(time);
  }

  /** From here on only {@link #step} moves the time. */
  synchronized void stop() {
    stoppedAt = Instant.now();
  }

  synchronized void step(Duration time) {
    elapsed = elapsed.plus(time);
  }

  synchronized void resume() {
    if (stoppedAt != null) {
      elapsed = elapsed.minus(Duration.between(stoppedAt, Instant.now()));
      stoppedAt = null;
    }
  }

  synchronized Instant timerInstant() {
    return (stoppedAt == null ? Instant.now() : stoppedAt).plus(elapsed);
  }

  @Override
  public synchronized Instant instant() {
    return timerInstant().plus(jumped);
  }
}
