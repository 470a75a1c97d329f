package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;

/**
 * Whole lives of orders: each has a new id, and is created, changed twice and deleted by one of 64 threads.
 *
 * @param warmUp a number of lives
 */
public record Lives(String name, Deployment deployment, int warmUp) implements Row {

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      if (product == Product.JDBC) {
        cluster.create(0, 0);
      }
      SteadyState steady = new SteadyState(deployment, cluster, figures);
      steady.warmUp(name, "life", warmUp);
      steady.measure(name, "life");
    }
  }
}
