package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The kill -9 of one of three nodes, until all that it had has answered a caller on another one. */
public final class Crashes implements Row {

  private static final int COUNTERS = 10_000;
  private static final long SETTLING_SECONDS = 10; // the JIT compiler still works

  @Override
  public String name() {
    return "crashes";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.PEKKO, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3)) {
      cluster.create(0, COUNTERS);
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
      String lost = Cluster.text(cluster.last().here());
      cluster.kill();
      figures.add(
          "all answer after kill -9, ms",
          Double.parseDouble(cluster.first().ask("recovery " + lost)));
    }
  }
}
