package io.supervised.comparison;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Repeats a blocking operation on {@link Workload#IN_FLIGHT} threads. One failed operation fails the load.
 *
 * @param threads has at least that many threads
 */
record ClosedLoad(Runnable operation, Executor threads) {

  /** The duration of each operation, and the time until the last one ended. */
  @SuppressWarnings("ArrayRecordComponent") // boxing would add to the measured allocations
  private record Period(long[] latencies, long nanos) {
    double perSecond() {
      return latencies.length * 1e9 / (double) nanos;
    }
  }

  /** Runs this many operations, and returns their number per second. */
  double repeat(long operations) {
    AtomicLong left = new AtomicLong(operations);
    return runWhile(() -> left.getAndDecrement() > 0).perSecond();
  }

  /** Each half of the time starts and ends without operations in flight, so that the halves are comparable even if an operation takes seconds. */
  Measurement measure(int seconds) {
    long half = TimeUnit.SECONDS.toNanos(seconds) / 2;
    Period first = runFor(half);
    Period second = runFor(half);
    long[] latencies = LongStream.concat(
            LongStream.of(first.latencies), LongStream.of(second.latencies))
        .sorted()
        .toArray();
    return new Measurement(
        latencies.length,
        new Period(latencies, first.nanos + second.nanos).perSecond(),
        latencies[(int) (latencies.length * 0.99)] / 1e3,
        second.perSecond() / first.perSecond());
  }

  /** Returns the p99 latency in microseconds at a fixed rate. It counts from the time at which an operation was due. */
  double latencyAt(int perSecond, int seconds) {
    long begun = System.nanoTime();
    long[] latencies = new long[perSecond * seconds];
    AtomicInteger next = new AtomicInteger();
    Runnable paced = () -> {
      int number = next.getAndIncrement();
      long due = begun + TimeUnit.SECONDS.toNanos(number) / perSecond;
      LockSupport.parkNanos(due - System.nanoTime());
      operation.run();
      latencies[number] = System.nanoTime() - due;
    };
    var _ = new ClosedLoad(paced, threads).repeat(latencies.length);
    Arrays.sort(latencies);
    return latencies[(int) (latencies.length * 0.99)] / 1e3;
  }

  private Period runFor(long nanos) {
    long begun = System.nanoTime();
    return runWhile(() -> System.nanoTime() - begun < nanos);
  }

  private Period runWhile(BooleanSupplier more) {
    long begun = System.nanoTime();
    long[] latencies = Stream.generate(
            () -> CompletableFuture.supplyAsync(() -> loop(more), threads))
        .limit(Workload.IN_FLIGHT)
        .toList()
        .stream()
        .flatMapToLong(CompletableFuture::join)
        .toArray();
    return new Period(latencies, System.nanoTime() - begun);
  }

  private LongStream loop(BooleanSupplier more) {
    LongStream.Builder latencies = LongStream.builder();
    while (more.getAsBoolean()) {
      long begun = System.nanoTime();
      operation.run();
      latencies.add(System.nanoTime() - begun);
    }
    return latencies.build();
  }
}
