package io.supervised.faults.heap;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Calls entities that have no part in the load. Each round calls the same few, and creates one. Thread-safe. */
@Singleton
class Probe {

  private static final int ROUND = 20;
  private static final long PAUSE_MILLIS = 200;

  @SupervisedEntity
  public static class Bystander {
    @Keep
    int calls;

    public void touch() {
      calls++;
    }
  }

  @Inject
  Supervisor supervisor;

  /** Excludes those of the failover. */
  final Failures failures = new Failures();

  private final AtomicInteger calls = new AtomicInteger();
  private long lastAnswer;
  private long longestGap;
  private long failoverNanos;
  private int answersUntilRecovery;

  synchronized void start() {
    lastAnswer = System.nanoTime();
    var _ = Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(this::call, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The failover lasts until a node has left, and a whole round has been answered since. */
  synchronized void expectFailover() {
    answersUntilRecovery = ROUND;
  }

  synchronized boolean isInFailover() {
    return answersUntilRecovery > 0;
  }

  synchronized Duration failover() {
    return Duration.ofNanos(failoverNanos);
  }

  private void call() {
    int turn = calls.incrementAndGet() % ROUND;
    String id = turn == 0 ? UUID.randomUUID().toString() : Integer.toString(turn);
    try {
      supervisor.entities(Bystander.class).get(id).touch();
      answered(supervisor.nodes().size());
    } catch (RuntimeException failure) {
      failed(failure);
    }
  }

  private synchronized void answered(int members) {
    long gap = System.nanoTime() - lastAnswer;
    lastAnswer += gap;
    if (isInFailover()) {
      failoverNanos += gap;
      answersUntilRecovery -= members < Shop.NODES ? 1 : 0;
    } else {
      longestGap = Math.max(longestGap, gap);
    }
  }

  private synchronized void failed(RuntimeException failure) {
    if (isInFailover()) {
      answersUntilRecovery = ROUND;
    } else {
      failures.add(failure);
    }
  }

  @Override
  public synchronized String toString() {
    return "%d calls, failures %s, longest gap %d ms, failover %d s"
        .formatted(
            calls.get(),
            failures,
            TimeUnit.NANOSECONDS.toMillis(longestGap),
            failover().toSeconds());
  }
}
