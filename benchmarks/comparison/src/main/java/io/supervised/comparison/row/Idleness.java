package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What counters cost that nobody calls. */
public final class Idleness implements Row {

  private static final int FEW = 500;
  private static final int COUNTERS = 50_000;
  private static final long SETTLING_SECONDS = 60;
  private static final long SECONDS = 30;
  private static final int NODES = 3;

  @Override
  public String name() {
    return "idle";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.INFINISPAN, Product.PEKKO, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, NODES)) {
      cluster.create(0, FEW);
      figures.add(
          "CPU time of one of 3 nodes with 500, % of a core", percentAtRest(cluster) / NODES);
    }
    try (Cluster cluster = new Cluster(product, 1)) {
      cluster.create(0, FEW);
      long before = cluster.first().number("heap");
      cluster.create(FEW, FEW + COUNTERS);
      figures.add(
          "heap of a counter, bytes",
          (double) (cluster.first().number("heap") - before) / COUNTERS);
      figures.add("CPU time of a node with 50,000, % of a core", percentAtRest(cluster));
    }
  }

  /** The CPU time of all nodes, in percent of a core. */
  private static double percentAtRest(Cluster cluster) throws Exception {
    TimeUnit.SECONDS.sleep(SETTLING_SECONDS); // the JIT compiler still works
    long processor = cluster.processorNanos();
    TimeUnit.SECONDS.sleep(SECONDS);
    return (cluster.processorNanos() - processor) / 1e7 / SECONDS;
  }
}
