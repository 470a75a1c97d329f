package io.supervised.engine.child.metrics;

import io.supervised.engine.metrics.LatencyHistogram;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts the calls of one method on this node. All children of the bean share it, so calls only add to striped counters. Thread-safe. */
final class MethodCounters {

  private static final long SAMPLES_PER_MINUTE =
      LatencyHistogram.MINUTE / NodeMetrics.INTERVAL.toNanos();

  private final LongAdder[] counters =
      Stream.generate(LongAdder::new).limit(LatencyHistogram.SIZE).toArray(LongAdder[]::new);
  private final long[] sampled = new long[LatencyHistogram.SIZE];
  private final Deque<LatencyHistogram> samples = new ArrayDeque<>();

  void add(int bucket, long nanos, boolean failed) {
    counters[bucket].increment();
    counters[LatencyHistogram.NANOS].add(nanos);
    if (failed) {
      counters[LatencyHistogram.FAILED].increment();
    }
  }

  /** Ends the current interval, and returns its calls. */
  synchronized LatencyHistogram sample() {
    LatencyHistogram interval = sinceSample();
    Arrays.setAll(sampled, i -> sampled[i] + (long) interval.counts()[i]);
    samples.addLast(interval);
    if (samples.size() > SAMPLES_PER_MINUTE) {
      samples.removeFirst();
    }
    return interval;
  }

  private LatencyHistogram sinceSample() {
    double[] counts = new double[counters.length];
    Arrays.setAll(counts, i -> (double) (counters[i].sum() - sampled[i]));
    return new LatencyHistogram(counts);
  }

  /** The oldest interval fades out by the {@code elapsed} fraction of the current one. */
  synchronized LatencyHistogram lastMinute(double elapsed) {
    LatencyHistogram sum = samples.stream().reduce(sinceSample(), LatencyHistogram::plus);
    return samples.size() < SAMPLES_PER_MINUTE ? sum : sum.plus(samples.getFirst(), -elapsed);
  }
}
