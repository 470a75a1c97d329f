package io.supervised.engine.child.metrics;

import static io.supervised.engine.metrics.LatencyHistogram.MINUTE;

import io.supervised.engine.metrics.LatencyHistogram;
import java.lang.reflect.Method;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of one activation in the last minute, and adds each to the totals of its method. The previous minute fades out during the
 * current one. An idle child allocates no counters. Thread-safe.
 */
public final class RecentCalls implements MethodTimer {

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
    rotate(now);
    if (current == null) {
      current = new long[LatencyHistogram.SIZE];
    }
    current[bucket]++;
    current[LatencyHistogram.NANOS] += nanos;
    if (failed) {
      current[LatencyHistogram.FAILED]++;
    }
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
    double left = 1 - (double) Math.floorMod(now, MINUTE) / MINUTE;
    double[] counts = new double[LatencyHistogram.SIZE];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = (current == null ? 0 : current[i]) + (previous == null ? 0 : left * previous[i]);
    }
    return new LatencyHistogram(counts);
  }
}
