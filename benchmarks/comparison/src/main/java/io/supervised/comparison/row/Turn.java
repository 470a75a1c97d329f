package io.supervised.comparison.row;

import io.supervised.benchmarks.Latency;
import io.supervised.comparison.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** One measurement of calls from the first node of a cluster; latencies and CPU time are in microseconds. */
record Turn(double median, double p99, double perSecond, double cpuPerCall, int warmUpSeconds) {
  private static final int SETTLED_TURNS = 3;
  private static final int MAX_WARM_UP_TURNS = Integer.getInteger("warm-up", 60) / Latency.SECONDS;
  private static final int SUSTAINED_TURNS = 11;

  /** The milliseconds of JIT compilation in one turn up to which a cluster counts as warm. */
  private static final int IDLE_COMPILERS = 1_000;

  /** The same limit for {@link #sustained}. It is lower, because lives run so much code that they keep getting faster. */
  private static final int IDLE_COMPILERS_IF_SUSTAINED = 150;

  private static final double FASTER = 1.05;
  private static final double NEARLY_WARM = 0.8;

  /** Measures after a warm-up, which ends when throughput has stopped growing and the JIT compilers are nearly idle, or after the seconds in the system property {@code warm-up}. */
  static Turn warm(Cluster cluster, int inFlight, BitSet counters) throws IOException {
    return warm(cluster, inFlight, counters, IDLE_COMPILERS);
  }

  private static Turn warm(Cluster cluster, int inFlight, BitSet counters, int idleCompilers)
      throws IOException {
    List<Double> warmUp = new ArrayList<>();
    double best = 0;
    int settled = 0;
    for (int turn = 0; turn < MAX_WARM_UP_TURNS && settled < SETTLED_TURNS; turn++) {
      long compiled = cluster.sum("compilation");
      double perSecond = measure(cluster, inFlight, counters).perSecond();
      warmUp.add(perSecond);
      boolean compiling = cluster.sum("compilation") - compiled > idleCompilers;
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

  /** Averages consecutive turns, for a load whose background work, such as a vacuum, is longer than one. The percentiles are the turns' medians. */
  static Turn sustained(Cluster cluster, int inFlight, BitSet counters) throws IOException {
    int warmUpSeconds =
        warm(cluster, inFlight, counters, IDLE_COMPILERS_IF_SUSTAINED).warmUpSeconds;
    List<Turn> turns = new ArrayList<>();
    for (int turn = 0; turn < SUSTAINED_TURNS; turn++) {
      turns.add(measure(cluster, inFlight, counters));
    }
    System.err.println("Measured, per second: "
        + turns.stream().map(turn -> Math.round(turn.perSecond)).toList());
    double sumOfRates = turns.stream().mapToDouble(Turn::perSecond).sum();
    return new Turn(
        median(turns.stream().mapToDouble(Turn::median)),
        median(turns.stream().mapToDouble(Turn::p99)),
        sumOfRates / SUSTAINED_TURNS,
        turns.stream().mapToDouble(turn -> turn.cpuPerCall * turn.perSecond).sum() / sumOfRates,
        warmUpSeconds);
  }

  private static double median(DoubleStream ofTurns) {
    return ofTurns.sorted().toArray()[SUSTAINED_TURNS / 2];
  }

  static Turn measure(Cluster cluster, int inFlight, BitSet counters) throws IOException {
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
