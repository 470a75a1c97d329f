package io.supervised.engine.child.timer;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The time of one node's timers, cron ticks and passivation. A test can replace it before any child starts. Thread-safe. */
public final class TimerClock implements InstantSource {

  private final Clock base;
  private volatile @Nullable InstantSource simulated;

  public TimerClock(Clock base) {
    this.base = base;
  }

  public void setSource(InstantSource source) {
    simulated = source;
  }

  public boolean isSimulated() {
    return simulated != null;
  }

  @Override
  public Instant instant() {
    InstantSource source = simulated;
    return source == null ? base.instant() : source.instant();
  }

  /** As {@link System#nanoTime}: only differences have a meaning. */
  public long nanoTime() {
    if (!isSimulated()) {
      return System.nanoTime();
    }
    Instant now = instant();
    return now.getEpochSecond() * TimeUnit.SECONDS.toNanos(1) + now.getNano();
  }
}
