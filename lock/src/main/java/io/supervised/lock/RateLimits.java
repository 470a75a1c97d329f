package io.supervised.lock;

import io.supervised.Child;
import io.supervised.Supervisor;
import io.supervised.lock.SharedValues.Use;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Coordination;
import io.supervised.spi.RequiredBeans;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Cluster-wide rate limits by name. Names need not be declared. A name counts its permits separately for each period,
 * so it can have one quota per second and another per day. A limit is deleted once the periods of all its permits have
 * passed, so each user or address can have its own. Thread-safe.
 *
 * <pre>{@code
 * @Inject RateLimits limits;
 *
 * Duration wait = limits.tryAcquire("payments", Rate.perSecond(5));
 * if (wait.isZero()) {
 *   provider.charge(order);
 * } else {
 *   self.remind("attempt", wait, attempt);
 * }
 * }</pre>
 *
 * <p>A permit is for immediate use. None is reserved ahead or saved up, so requests do not bunch up after an outage.
 * Each permit is replicated before it is granted, so the rate holds through a failover, apart from the difference
 * between the nodes' clocks. A permit cannot be returned, and so cannot be taken within a unit of work.
 */
@Coordination
@ApplicationScoped
@RequiredBeans(RateLimitChild.class)
public class RateLimits {

  private static final long MIN_STALE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Quota(String name, Rate rate) {}

  @Inject
  Supervisor supervisor;

  /** Only one waiter of this node asks again at a time, or each permit would cost a call of every waiter. */
  private final SharedValues<Quota, Lock> turns = new SharedValues<>();

  /**
   * Takes a permit if one is free, and otherwise says when to ask again. Refused callers get different times, spaced by
   * the rate, so that they do not return together. A caller that will not return should use
   * {@link #tryAcquire(String, Rate, Duration)} without patience, which does not delay the others.
   *
   * @param name of the limit: 1 to 480 of the characters that the name of a child can have
   * @param rate the limit
   * @return zero if the caller has a permit. Otherwise the time after which to ask again, which reserves nothing. It
   *     ends at most five minutes or two periods, whichever is longer, after the next permit is free.
   * @throws io.supervised.NotExecutedException if the limit is unreachable, for example without quorum
   * @throws io.supervised.OutcomeUnknownException if the limit did not reply; the caller has no permit
   * @throws IllegalArgumentException if the name is invalid or an argument is null
   */
  public Duration tryAcquire(String name, Rate rate) {
    Child<RateLimitChild> limit = limit(name, rate);
    long period = rate.period().toNanos();
    return Duration.ofNanos(ask(
        period, () -> limit.call(child -> child.acquireOrDefer(rate.permits(), period))));
  }

  /**
   * Takes a permit, and blocks the thread until one is free. Waiting threads are served in no particular order.
   *
   * @param name of the limit: 1 to 480 of the characters that the name of a child can have
   * @param rate the limit
   * @param patience how long to wait, without an upper bound; zero or less tries once
   * @return true if the caller has a permit; false after the patience, or once the limit has answered that none will be free in time
   * @throws InterruptedException if the thread is interrupted on entry or while it waits
   * @throws io.supervised.NotExecutedException if the limit is unreachable, for example without quorum
   * @throws io.supervised.OutcomeUnknownException if the limit did not reply; the caller has no permit
   * @throws IllegalArgumentException if the name is invalid or an argument is null
   */
  public boolean tryAcquire(String name, Rate rate, Duration patience) throws InterruptedException {
    Child<RateLimitChild> limit = limit(name, rate);
    if (patience == null) {
      throw new IllegalArgumentException(
          "SUPV01442: tryAcquire needs a time to wait, but got null");
    }
    long period = rate.period().toNanos();
    long allowed = Math.max(0, TimeUnit.NANOSECONDS.convert(patience)); // saturates
    long begun = System.nanoTime();
    LongSupplier request =
        () -> ask(period, () -> limit.call(child -> child.acquire(rate.permits(), period)));
    LongSupplier left = () -> allowed - (System.nanoTime() - begun);
    long untilFree = Interruptible.call(request);
    if (untilFree == 0 || untilFree > left.getAsLong()) {
      return untilFree == 0;
    }

    long free = System.nanoTime() + untilFree;
    try (Use<Lock> turn = turns.use(new Quota(name, rate), () -> new ReentrantLock(true))) {
      if (!turn.value().tryLock(left.getAsLong(), TimeUnit.NANOSECONDS)) {
        return false;
      }
      try {
        return awaitPermit(request, free - System.nanoTime(), period, left);
      } finally {
        turn.value().unlock();
      }
    }
  }

  private static boolean awaitPermit(
      LongSupplier request, long firstDelay, long period, LongSupplier left)
      throws InterruptedException {
    long untilFree = firstDelay;
    do {
      if (untilFree > 0) {
        long jitter = ThreadLocalRandom.current().nextLong(period / 20);
        TimeUnit.NANOSECONDS.sleep(Math.min(untilFree + jitter, left.getAsLong()));
      }
      untilFree = Interruptible.call(request);
    } while (untilFree > 0 && untilFree <= left.getAsLong());
    return untilFree == 0;
  }

  /** Asks once more if an outage has held a permit up, because it would be used together with the next period's. */
  private long ask(long period, LongSupplier request) {
    long begun = System.nanoTime();
    long delay = request.getAsLong();
    boolean stale = System.nanoTime() - begun > Math.max(MIN_STALE_NANOS, period / 2);
    if (delay == 0) {
      supervisor.currentActivation().ifPresent(ChildActivation::recordEffect);
    }
    return delay == 0 && stale ? request.getAsLong() : delay;
  }

  private Child<RateLimitChild> limit(String name, Rate rate) {
    if (name == null || name.isEmpty() || rate == null) {
      throw new IllegalArgumentException(
          "SUPV01441: tryAcquire needs a name and a rate, but got '" + name + "' and " + rate);
    }
    return supervisor.child(RateLimitChild.class, RateLimitChild.BEAN + "-" + name);
  }
}
