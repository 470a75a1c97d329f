package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;

/** A lock, and then a semaphore with five permits, which 64 threads acquire and release at once. */
public record Holds(String name, Deployment deployment) implements Row {

  private static final int WARM_UP = 15_000;

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      SteadyState steady = new SteadyState(deployment, cluster, figures);
      for (int permits : List.of(1, 5)) {
        String load = name + (permits == 1 ? " of a lock" : " of a semaphore");
        steady.warmUp(load, "hold " + permits, WARM_UP);
        steady.measure(load, "hold " + permits);
      }
    }
  }
}
