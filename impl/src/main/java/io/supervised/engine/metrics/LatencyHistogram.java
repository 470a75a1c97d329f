package io.supervised.engine.metrics;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The number, failures and durations of calls. Counts can be fractional, because old calls fade out.
 *
 * @param counts the failures, the total nanoseconds, and then one count per bucket. The positions are wire format
 */
@SuppressWarnings("ArrayRecordComponent") // never changed or compared
public record LatencyHistogram(double[] counts) {

  public static final long MINUTE = Duration.ofMinutes(1).toNanos();
  public static final int FAILED = 0;
  public static final int NANOS = 1;
  private static final int FIRST_BUCKET = 2;
  private static final double MILLISECOND = 1e6;

  /** 10, 20 and 50 µs, and so on to 500 s. The last bucket also counts longer calls. */
  private static final long[] LIMITS = LongStream.iterate(10_000, ten -> ten * 10)
      .limit(8)
      .flatMap(ten -> LongStream.of(ten, 2 * ten, 5 * ten))
      .toArray();

  public static final int SIZE = FIRST_BUCKET + LIMITS.length;

  public static final LatencyHistogram EMPTY = new LatencyHistogram(new double[SIZE]);

  public static int bucket(long nanos) {
    int found = Arrays.binarySearch(LIMITS, nanos);
    return FIRST_BUCKET + Math.min(found < 0 ? -found - 1 : found, LIMITS.length - 1);
  }

  public LatencyHistogram plus(LatencyHistogram other) {
    return plus(other, 1);
  }

  public LatencyHistogram plus(LatencyHistogram other, double weight) {
    double[] sum = counts.clone();
    for (int i = 0; i < Math.min(sum.length, other.counts.length); i++) {
      sum[i] += weight * other.counts[i];
    }
    return new LatencyHistogram(sum);
  }

  public double calls() {
    return Arrays.stream(counts).skip(FIRST_BUCKET).sum();
  }

  /** The number of calls that threw an exception. */
  public double failed() {
    return counts[FAILED];
  }

  /** The total duration as a fraction of one minute; above 1 if calls overlapped. */
  public double busy() {
    return counts[NANOS] / MINUTE;
  }

  /** The mean duration; 0 without calls. */
  public double meanMillis() {
    double calls = calls();
    return calls == 0 ? 0 : counts[NANOS] / calls / MILLISECOND;
  }

  /** The upper limit of the bucket that contains a quantile; 0 without calls. */
  public double millisOf(double quantile) {
    double left = calls() * quantile;
    int bucket = FIRST_BUCKET - 1;
    while (left > 0 && bucket < Math.min(SIZE, counts.length) - 1) {
      bucket++;
      left -= counts[bucket];
    }
    return bucket < FIRST_BUCKET ? 0 : LIMITS[bucket - FIRST_BUCKET] / MILLISECOND;
  }
}
