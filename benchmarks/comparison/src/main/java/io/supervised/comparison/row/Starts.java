package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;

/** Many counters that begin together, until all of them are there. */
public final class Starts implements Row {

  private static final int WARM = 10_000;
  private static final int COUNTERS = 40_000;

  @Override
  public String name() {
    return "starts";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.INFINISPAN, Product.PEKKO, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3)) {
      cluster.create(0, WARM);
      long processor = cluster.processorNanos();
      long begun = System.nanoTime();
      cluster.create(WARM, WARM + COUNTERS);
      figures.add("starts/s", COUNTERS * 1e9 / (System.nanoTime() - begun));
      figures.add(
          "CPU time of a start, µs", (cluster.processorNanos() - processor) / 1e3 / COUNTERS);
    }
  }
}
