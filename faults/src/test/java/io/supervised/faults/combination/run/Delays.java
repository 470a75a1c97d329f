package io.supervised.faults.combination.run;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** Delays a random part of the traffic on a link, which widens the windows of races. Thread-safe. */
record Delays(Random random, Duration longest) {

  private static final int ONE_IN = 20;

  void apply() {
    if (!longest.isZero() && random.nextInt(ONE_IN) == 0) {
      LockSupport.parkNanos(random.nextLong(longest.toNanos()));
    }
  }
}
