package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The threads of one node with one counter that nobody calls, and how often they wake. Needs Linux. */
public final class RestingNode implements Row {

  private static final int SETTLING_SECONDS = 20;
  private static final int SECONDS = 20;

  @Override
  public String name() {
    return "resting";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 1)) {
      cluster.create(0, 1);
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
      long before = cluster.sum("wake-ups");
      double threads = 0;
      for (int second = 0; second < SECONDS; second++) {
        TimeUnit.SECONDS.sleep(1);
        threads += (double) cluster.sum("threads");
      }
      figures.add("resting, mean threads", threads / SECONDS);
      figures.add("resting, wake-ups/s", (double) (cluster.sum("wake-ups") - before) / SECONDS);
    }
  }
}
