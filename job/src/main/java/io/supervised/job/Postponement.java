package io.supervised.job;

import java.time.Duration;
import java.util.function.Consumer;

/** Ends a handler that has postponed its job. */
final class Postponement extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private Postponement(Duration delay) {
    super(Messages.postponed(delay), null, false, false);
  }

  /** Records a positive delay, and throws. */
  static void begin(Duration delay, Consumer<Duration> record) {
    if (delay.isPositive()) {
      record.accept(delay.compareTo(WorkQueue.LONGEST_DELAY) < 0 ? delay : WorkQueue.LONGEST_DELAY);
      throw new Postponement(delay);
    }
  }
}
