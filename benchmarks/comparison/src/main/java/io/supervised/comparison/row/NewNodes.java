package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Measurement;
import io.supervised.comparison.Product;
import java.util.List;

/** Workload A of YCSB on a new cluster, whose only warm-up is the insertion of the records. */
public record NewNodes(String name, Deployment deployment) implements Row {
  private static final int SECONDS = 45;

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      YcsbOperations.insertRecords(cluster);
      Measurement seen = Measurement.of(cluster, YcsbOperations.A, SECONDS);
      figures.add(name + ", first " + SECONDS + " s, per second", seen.perSecond());
    }
  }
}
