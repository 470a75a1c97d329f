package io.supervised.comparison;

import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SupervisedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes calls at a fixed rate, whether or not the earlier ones have been answered. */
record OpenLoad(Supplier<CompletionStage<?>> calls, int inFlight) {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long NORMAL_LATENCY = SECOND / 4;

  /** Longer than the deadline, so that all calls of the load have ended. */
  private static final int CALM_SECONDS = 6;

  private static final double CALM_LOAD = 0.1;

  /** Per second. On saturated cores, a single thread gets too little CPU time to keep up the rate. */
  private static final double CALLS_PER_THREAD = 1_000;

  /** The answers per second with {@code inFlight} calls in flight. */
  double capacity(int seconds) throws InterruptedException {
    Semaphore room = new Semaphore(inFlight);
    LongAdder answered = new LongAdder();
    long end = System.nanoTime() + seconds * SECOND;
    while (System.nanoTime() < end) {
      room.acquire();
      var _ = call().whenComplete((value, failure) -> {
        answered.add(failure == null && System.nanoTime() < end ? 1 : 0);
        room.release();
      });
    }
    room.acquire(inFlight);
    return answered.doubleValue() / seconds;
  }

  /**
   * Offers a multiple of the capacity, and then a light load. Returns the numbers of calls that were made, answered
   * during the load, refused for overload and left unknown, and the milliseconds until none was slow or failed.
   */
  String offer(double capacity, int factor, int seconds) {
    LongAdder answered = new LongAdder();
    LongAdder refused = new LongAdder();
    LongAdder unknown = new LongAdder();
    long end = System.nanoTime() + seconds * SECOND;
    long made = send(capacity * factor, end, (failure, sent) -> {
      answered.add(failure == null && System.nanoTime() < end ? 1 : 0);
      refused.add(failure instanceof OverloadedException ? 1 : 0);
      unknown.add(failure instanceof OutcomeUnknownException ? 1 : 0);
    });
    LongAccumulator recovery = new LongAccumulator(Math::max, 0);
    Semaphore ended = new Semaphore(0);
    ended.acquireUninterruptibly(send(
        capacity * CALM_LOAD, end + CALM_SECONDS * SECOND, (failure, sent) -> {
          if (failure != null || System.nanoTime() - sent > NORMAL_LATENCY) {
            recovery.accumulate(TimeUnit.NANOSECONDS.toMillis(sent - end));
          }
          ended.release();
        }));
    return made + " " + answered + " " + refused + " " + unknown + " " + recovery;
  }

  private int send(double perSecond, long end, ObjLongConsumer<@Nullable Throwable> outcomes) {
    int threads = (int) Math.ceil(perSecond / CALLS_PER_THREAD);
    List<CompletableFuture<Integer>> senders = Stream.generate(() -> CompletableFuture.supplyAsync(
            () -> sendOnThisThread(perSecond / threads, end, outcomes),
            task -> new Thread(task, "load").start()))
        .limit(threads)
        .toList();
    return senders.stream().mapToInt(CompletableFuture::join).sum();
  }

  private int sendOnThisThread(
      double perSecond, long end, ObjLongConsumer<@Nullable Throwable> outcomes) {
    long begun = System.nanoTime();
    int made = 0;
    for (long now = begun; now < end; now = System.nanoTime()) {
      long sent = now;
      if (made > perSecond * (double) (now - begun) / SECOND) {
        LockSupport.parkNanos(SECOND / 1_000);
      } else {
        made++;
        var _ = call().handle((value, failure) -> {
          outcomes.accept(failure, sent);
          return value;
        });
      }
    }
    return made;
  }

  private CompletionStage<?> call() {
    try {
      return calls.get();
    } catch (SupervisedException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }
}
