package io.supervised.engine.node.health;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Detects from gaps between lease ticks that this process did not run. Thread-safe. */
public final class PauseDetector {

  private final long lease;
  private final LongSupplier clock;
  private boolean started;
  private long ticked;
  private long pause;
  private long resumed;

  /** The clock is monotonic, in nanoseconds. */
  PauseDetector(Duration lease, LongSupplier clock) {
    this.lease = lease.toNanos();
    this.clock = clock;
  }

  /** Returns the pause that this tick ends. A gap of up to half a lease is none, because it stops no child. */
  public synchronized Optional<Duration> tick() {
    long now = clock.getAsLong();
    long gap = started ? now - ticked : 0;
    started = true;
    ticked = now;
    if (gap <= lease / 2) {
      return Optional.empty();
    }
    pause = gap;
    resumed = now;
    return Optional.of(inMillis(gap));
  }

  /** Returns a pause that ended within the last lease, even if the caller has resumed before the thread of the ticks. */
  synchronized Optional<Duration> recent() {
    long now = clock.getAsLong();
    if (started && now - ticked > lease / 2) {
      return Optional.of(inMillis(now - ticked));
    }
    return pause > 0 && now - resumed <= lease ? Optional.of(inMillis(pause)) : Optional.empty();
  }

  private static Duration inMillis(long nanos) {
    return Duration.ofMillis(nanos / 1_000_000);
  }
}
