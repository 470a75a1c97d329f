package io.supervised.benchmarks;

import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

/**
 * What questions took in one turn of {@value #SECONDS} seconds.
 *
 * @param p50 microseconds
 * @param p99 microseconds
 */
public record Latency(double p50, double p99, double perSecond) {

  /** How long a turn is. */
  public static final int SECONDS = 3;

  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(SECONDS);
  private static final int MOST_SAMPLES = 4_000_000;

  /** Sends requests continuously, with the given number in flight. */
  public static Latency measure(int inFlight, LongFunction<CompletionStage<Long>> asking)
      throws InterruptedException {
    long[] samples = new long[MOST_SAMPLES];
    AtomicLong count = new AtomicLong();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    Semaphore room = new Semaphore(inFlight);
    long begun = System.nanoTime();
    for (long number = 0; System.nanoTime() - begun < TURN_NANOS; number++) {
      room.acquire();
      long asked = System.nanoTime();
      var _ = asking.apply(number).whenComplete((answer, failed) -> {
        if (failed != null) {
          failure.set(failed);
        }
        samples[(int) (count.getAndIncrement() % MOST_SAMPLES)] = System.nanoTime() - asked;
        room.release();
      });
    }
    room.acquire(inFlight);
    if (failure.get() != null) {
      throw new IllegalStateException(failure.get());
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    int size = (int) Math.min(count.get(), MOST_SAMPLES);
    long[] sorted = Arrays.copyOf(samples, size);
    Arrays.sort(sorted);
    return new Latency(
        sorted[size / 2] / 1e3, sorted[(int) (size * 0.99)] / 1e3, count.get() / seconds);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "p50 %.0f us, p99 %.0f us, %.0f a second", p50, p99, perSecond);
  }
}
