package io.supervised.comparison.row;

import io.supervised.benchmarks.Latency;
import io.supervised.comparison.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** One measurement of calls from the first node of a cluster; latencies and CPU time are in microseconds. */
record Turn(double median, double p99, double perSecond, double cpuPerCall, int warmUpSeconds) {
  private static final int SETTLED_TURNS = 3;
  private static final int MAX_WARM_UP_TURNS = Integer.getInteger("warm-up", 60) / Latency.SECONDS;

  /** The milliseconds of JIT compilation in one turn up to which a cluster counts as warm. */
  private static final int IDLE_COMPILERS = 1_000;

  private static final double FASTER = 1.05;
  private static final double NEARLY_WARM = 0.8;

  /** Measures after a warm-up, which ends when throughput has stopped growing and the JIT compilers are nearly idle, or after the seconds in the system property {@code warm-up}. */
  static Turn warm(Cluster cluster, int inFlight, BitSet counters) throws IOException {
    List<Double> warmUp = new ArrayList<>();
    double best = 0;
    int settled = 0;
    for (int turn = 0; turn < MAX_WARM_UP_TURNS && settled < SETTLED_TURNS; turn++) {
      long compiled = cluster.sum("compilation");
      double perSecond = measure(cluster, inFlight, counters).perSecond();
      warmUp.add(perSecond);
      boolean compiling = cluster.sum("compilation") - compiled > IDLE_COMPILERS;
      settled = compiling || perSecond > FASTER * best ? 0 : settled + 1;
      best = Math.max(best, perSecond);
    }
    System.err.println(
        "Warm-up, per second: " + warmUp.stream().map(Math::round).toList());
    Turn warm = measure(cluster, inFlight, counters);
    long slowTurns = warmUp.stream()
        .takeWhile(perSecond -> perSecond < NEARLY_WARM * warm.perSecond)
        .count();
    return new Turn(
        warm.median,
        warm.p99,
        warm.perSecond,
        warm.cpuPerCall,
        (int) (slowTurns + 1) * Latency.SECONDS);
  }

  private static Turn measure(Cluster cluster, int inFlight, BitSet counters) throws IOException {
    long before = cluster.processorNanos();
    double[] seen = Stream.of(cluster
            .first()
            .ask("latency " + inFlight + " " + Cluster.text(counters))
            .split(" ", -1))
        .mapToDouble(Double::parseDouble)
        .toArray();
    return new Turn(
        seen[0],
        seen[1],
        seen[2],
        (cluster.processorNanos() - before) / 1e3 / (seen[2] * Latency.SECONDS),
        0);
  }

  void reportThroughput(String load, Row.Figures figures) {
    figures.add(load + ", calls/s", perSecond);
    figures.add(load + ", p99 µs", p99);
    figures.add(load + ", CPU µs per call", cpuPerCall);
    figures.add(load + ", s until 80% of that throughput", warmUpSeconds);
  }

  void reportLatency(String load, Row.Figures figures) {
    figures.add(load + ", median µs", median);
    figures.add(load + ", p99 µs", p99);
  }
}
