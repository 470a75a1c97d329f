package io.supervised.job.owner;

import io.supervised.ChildContext;
import io.supervised.Scheduled;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Has the owner of a queue take a turn at a time, or soon after background work has ended. */
final class Alarm {

  /** The message of its reminder, which is a stored format. */
  record Due() {}

  static final long NEVER = Long.MAX_VALUE;

  private static final String REMINDER = "due";

  /** From this delay, a reminder replaces the timer, so that the owner may be passivated and follows the wall clock. */
  private static final long LONG_DELAY = 1_000_000;

  private final ChildContext self;
  private final Runnable turn;
  private long remindedAt = NEVER;

  // Guarded by this.
  private long timedAt = NEVER;
  private @Nullable Scheduled timer;

  Alarm(ChildContext self, Runnable turn) {
    this.self = self;
    this.turn = turn;
  }

  /** To be called in a turn, with microseconds. An earlier alarm stays, because a turn without work does no harm. */
  void set(long time, long now) {
    if (time - now < LONG_DELAY) {
      after(Duration.of(Math.max(0, time - now), ChronoUnit.MICROS));
    } else if (time < remindedAt) {
      self.remind(REMINDER, Micros.toInstant(time), new Due());
      remindedAt = time;
    }
  }

  /** The reminder has fired, or a rollback may have withdrawn it and the timer. */
  synchronized void reset() {
    remindedAt = NEVER;
    timedAt = NEVER;
  }

  /** Any thread may call it. */
  synchronized void after(Duration delay) {
    long time = Micros.of(self.now().plus(delay));
    if (time < timedAt) {
      if (timer != null) {
        timer.cancel();
      }
      timedAt = time;
      timer = self.schedule(delay, this::ring);
    }
  }

  private void ring() {
    synchronized (this) {
      timedAt = NEVER;
    }
    turn.run();
  }
}
