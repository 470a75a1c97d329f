package io.supervised.workflow;

import io.supervised.ChildContext;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The times of a journal, in epoch milliseconds. */
record RunClock(ChildContext self) {

  private static final Duration LONGEST = ChronoUnit.CENTURIES.getDuration();

  long now() {
    return self.now().toEpochMilli();
  }

  /** Rounds up, so that no wait ends early. */
  long after(Duration delay) {
    return delay.compareTo(Duration.ZERO) <= 0
        ? now()
        : self.now()
            .plus(delay.compareTo(LONGEST) > 0 ? LONGEST : delay)
            .plusNanos(999_999)
            .toEpochMilli();
  }
}
