package io.supervised.comparison;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Waits for what comes to be in a while. */
public final class Waiting {

  private static final Duration LONGEST = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(2);

  private Waiting() {}

  public static void until(String what, Callable<Boolean> condition) throws Exception {
    until(what, LONGEST, PAUSE, condition);
  }

  public static void until(String what, Duration limit, Duration pause, Callable<Boolean> condition)
      throws Exception {
    long begun = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - begun > limit.toNanos()) {
        throw inVain(what, limit);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  static void forPermits(String what, Semaphore permits, int count) throws Exception {
    if (!permits.tryAcquire(count, LONGEST.toNanos(), TimeUnit.NANOSECONDS)) {
      throw inVain(what, LONGEST);
    }
  }

  private static TimeoutException inVain(String what, Duration limit) {
    return new TimeoutException("waited " + limit.toMinutes() + " minutes for: " + what);
  }
}
