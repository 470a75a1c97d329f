package io.supervised.junit;

import io.supervised.engine.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The system clock plus an offset. All nodes share it, so that a jump reaches them at the same instant. Thread-safe. */
final class ClusterClock implements InstantSource {

  private static final Duration LONGEST_JUMP = ChronoUnit.MILLENNIA.getDuration();

  private final AtomicReference<Duration> offset = new AtomicReference<>(Duration.ZERO);

  void advance(Duration time) {
    if (time.isNegative() || time.compareTo(LONGEST_JUMP) > 0) {
      throw new IllegalArgumentException(
          "Cannot advance the time by " + Durations.format(time) + ". Pass 0 to 1,000 years");
    }
    offset.accumulateAndGet(time, Duration::plus);
  }

  @Override
  public Instant instant() {
    return Instant.now().plus(offset.get());
  }
}
