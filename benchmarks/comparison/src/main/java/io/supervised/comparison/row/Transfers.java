package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Atomic transfers between two random accounts, by 64 threads. Turns with many and with few accounts alternate on one cluster, after one warm-up.
 *
 * @param turns how many turns each number of accounts gets
 */
public record Transfers(String name, Workload workload, Product peer, int turns) implements Row {
  private static final int MANY = 1_000;
  private static final int FEW = 10;

  /** What one turn has measured; the CPU time is in microseconds. */
  private record Sample(Turn turn, double cpuPerTransfer, double attemptsPerTransfer) {}

  public Transfers(String name, Workload workload, Product peer) {
    this(name, workload, peer, 5);
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, peer);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    if (peer == Product.JDBC) {
      WorkloadCalls.createSchema(workload);
    }
    try (Cluster cluster = new Cluster(product, product == Product.JDBC ? 1 : 3, workload)) {
      cluster.first().ask("create 0 " + MANY);
      var unused = Turn.warm(cluster, Workload.IN_FLIGHT, first(MANY));
      List<Sample> many = new ArrayList<>();
      List<Sample> few = new ArrayList<>();
      for (int turn = 0; turn < turns; turn++) {
        many.add(sample(cluster, MANY));
        few.add(sample(cluster, FEW));
      }
      Counts counts = new Counts(cluster);
      long before = cluster.sum("transfers");
      var unusedSample = Turn.measure(cluster, Workload.IN_FLIGHT, first(MANY));
      counts.report(
          name + ", 1,000 accounts", (double) (cluster.sum("transfers") - before), figures);
      report(name + ", 1,000 accounts", many, product, figures);
      report(name + ", 10 accounts", few, product, figures);
    }
  }

  private static BitSet first(int accounts) {
    BitSet numbers = new BitSet();
    numbers.set(0, accounts);
    return numbers;
  }

  /** Divides by the count, because a contended turn ends well after its last transfer has begun. */
  private static Sample sample(Cluster cluster, int accounts) throws IOException {
    long before = cluster.sum("transfers");
    long attempts = cluster.sum("attempts");
    long nanos = cluster.processorNanos();
    Turn turn = Turn.measure(cluster, Workload.IN_FLIGHT, first(accounts));
    double transfers = (double) (cluster.sum("transfers") - before);
    Sample sample = new Sample(
        turn,
        (cluster.processorNanos() - nanos) / 1e3 / transfers,
        (cluster.sum("attempts") - attempts) / transfers);
    cluster.first().ask("audit");
    System.err.printf("%d accounts, per second: %.0f%n", accounts, turn.perSecond());
    return sample;
  }

  private static void report(String load, List<Sample> turns, Product product, Figures figures) {
    figures.add(load + ", per second", median(turns, sample -> sample.turn.perSecond()));
    figures.add(load + ", p99 µs", median(turns, sample -> sample.turn.p99()));
    figures.add(load + ", CPU µs of the JVMs per transfer", median(turns, Sample::cpuPerTransfer));
    if (product == Product.SUPERVISED) { // the peers lock in key order, and only wait
      figures.add(load + ", conflicts per commit", median(turns, Sample::attemptsPerTransfer) - 1);
    }
  }

  private static double median(List<Sample> turns, ToDoubleFunction<Sample> figure) {
    return turns.stream().mapToDouble(figure).sorted().toArray()[turns.size() / 2];
  }
}
