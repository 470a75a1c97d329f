package io.supervised.tck.upgrade;

import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Creates entities, leaves them until they are passivated, wakes them and deletes them. It also runs units of work
 * that assign unique values. It checks every result, and never retries.
 */
final class EntityLoad {

  private static final int THREADS = 2;
  private static final int REPORTED_FAILURES = 3;
  private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** A thread pauses so many times as long as it has worked, or on a slow machine the load would starve the nodes that start. */
  private static final int PAUSE_FACTOR = 4;

  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Entities<Visits> visits;
  private final Entities<Account> accounts;
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong lives = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean stopped;

  private record Resting(String id, long since) {}

  EntityLoad(Entities<Visits> visits, Entities<Account> accounts) {
    this.visits = visits;
    this.accounts = accounts;
  }

  void start() {
    while (threads.size() < THREADS) {
      threads.add(new Thread(this::run));
    }
    threads.forEach(Thread::start);
  }

  private void run() {
    Deque<Resting> resting = new ArrayDeque<>();
    String payer = UUID.randomUUID().toString();
    for (int round = 1; !stopped; round++) {
      long begun = System.nanoTime();
      String id = UUID.randomUUID().toString();
      if (returns(1, () -> visits.get(id).add())
          && returns(2, () -> visits.get(id).add())) {
        resting.add(new Resting(id, System.nanoTime()));
      }
      while (!resting.isEmpty() && System.nanoTime() - resting.element().since() > REST_NANOS) {
        end(resting.remove().id());
      }
      transfer(payer, round);
      long pause = PAUSE_FACTOR * (System.nanoTime() - begun);
      LockSupport.parkNanos(Math.max(PACE_NANOS, Math.min(pause, MAX_PAUSE_NANOS)));
    }
    resting.forEach(entity -> end(entity.id()));
  }

  /** Commits one unit. A second one asks for the same reference, and must leave no trace. */
  private void transfer(String payer, int number) {
    String payee = "payee-" + payer;
    String reference = payer + number;
    if (returns(number, () -> accounts.get(payer).transfer(payee, reference))
        && returns(
            true,
            () -> isRefused(() -> accounts.get(payer).transfer("rival-" + payer, reference)))) {
      returns(number, () -> accounts.get(payee).received());
    }
  }

  private static boolean isRefused(Runnable transfer) {
    try {
      transfer.run();
      return false;
    } catch (DuplicateValueException taken) {
      return true;
    }
  }

  private void end(String id) {
    if (returns(3, () -> visits.get(id).add()) && returns(true, () -> visits.delete(id))) {
      lives.incrementAndGet();
    }
  }

  private boolean returns(Object expected, Supplier<Object> operation) {
    long begun = System.nanoTime();
    Object result;
    try {
      result = operation.get();
    } catch (RuntimeException failed) {
      result = failed;
    }
    longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
    if (!expected.equals(result)) {
      failures.add("expected " + expected + ", but got " + result);
    }
    return expected.equals(result);
  }

  /** The number of entities that have been woken and deleted. */
  long lives() {
    return lives.get();
  }

  /** Ends the remaining lives, and reports in one line. */
  String stop() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    return "%d failed, %d lives, longest wait %d ms %s"
        .formatted(
            failures.size(),
            lives(),
            TimeUnit.NANOSECONDS.toMillis(longestNanos.get()),
            failures.stream().limit(REPORTED_FAILURES).toList())
        .replace('\n', ' ');
  }
}
