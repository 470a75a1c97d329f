package io.supervised.engine.child.metrics;

import static io.supervised.engine.metrics.LatencyHistogram.MINUTE;

import io.supervised.engine.metrics.LatencyHistogram;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of one activation in the last minute, and adds each to the totals of its method. The previous minute fades out during the
 * current one. An idle child allocates no counters. Thread-safe.
 */
public final class RecentCalls implements MethodTimer {

  private static final int COMMIT_WAIT = LatencyHistogram.SIZE;

  private final Map<Method, MethodCounters> methods;
  private long minute;
  private long @Nullable [] current;
  private long @Nullable [] previous;

  RecentCalls(Map<Method, MethodCounters> methods) {
    this.methods = methods;
  }

  @Override
  public void record(Method method, long now, long nanos, @Nullable Throwable failure) {
    MethodCounters totals = methods.get(method); // unlike computeIfAbsent, this never locks
    if (totals == null) {
      totals = methods.computeIfAbsent(method, first -> new MethodCounters());
    }
    int bucket = LatencyHistogram.bucket(nanos);
    totals.add(bucket, nanos, failure != null);
    add(now, bucket, nanos, failure != null);
  }

  private synchronized void add(long now, int bucket, long nanos, boolean failed) {
    long[] counts = countsAt(now);
    counts[bucket]++;
    counts[LatencyHistogram.NANOS] += nanos;
    counts[LatencyHistogram.FAILED] += failed ? 1 : 0;
  }

  /** Adds a commit for which other calls have waited. */
  public synchronized void addCommitWait(long begun, long now) {
    countsAt(now)[COMMIT_WAIT] += now - begun;
  }

  /** The duration of those commits, as a fraction of one minute. */
  public synchronized double commitWait(long now) {
    rotate(now);
    return faded(COMMIT_WAIT, now) / MINUTE;
  }

  private long[] countsAt(long now) {
    rotate(now);
    if (current == null) {
      current = new long[COMMIT_WAIT + 1];
    }
    return current;
  }

  private void rotate(long now) {
    long number = Math.floorDiv(now, MINUTE);
    if (number != minute) {
      previous = number == minute + 1 ? current : null;
      current = null;
      minute = number;
    }
  }

  public synchronized LatencyHistogram latencies(long now) {
    rotate(now);
    if (current == null && previous == null) {
      return LatencyHistogram.EMPTY;
    }
    double[] counts = new double[LatencyHistogram.SIZE];
    Arrays.setAll(counts, at -> faded(at, now));
    return new LatencyHistogram(counts);
  }

  private double faded(int at, long now) {
    double left = 1 - (double) Math.floorMod(now, MINUTE) / MINUTE;
    return (current == null ? 0 : current[at]) + (previous == null ? 0 : left * previous[at]);
  }
}
