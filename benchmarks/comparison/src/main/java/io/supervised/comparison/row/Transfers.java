package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;
import java.util.Locale;

/**
 * Atomic transfers between two random accounts, by 64 threads: among many accounts, and then among few on the same cluster.
 *
 * @param warmUp a number of transfers among many accounts
 * @param contendedWarmUp the further number among few
 */
public record Transfers(String name, Deployment deployment, int warmUp, int contendedWarmUp)
    implements Row {
  private static final int MANY = 1_000;
  private static final int FEW = 10;

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      cluster.first().ask("create 0 " + MANY);
      SteadyState steady = new SteadyState(deployment, cluster, figures);
      for (int accounts : List.of(MANY, FEW)) {
        String load = String.format(Locale.ROOT, "%s, %,d accounts", name, accounts);
        String operation = "transfer " + accounts;
        steady.warmUp(load, operation, accounts == MANY ? warmUp : contendedWarmUp);
        long before = cluster.sum("attempts");
        double transfers = (double) steady.measure(load, operation);
        if (product.isSupervised()) { // the peers lock in key order, and only wait
          figures.add(
              load + ", conflicts per commit", (cluster.sum("attempts") - before) / transfers - 1);
        }
        cluster.first().ask("audit");
      }
    }
  }
}
