package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.NodeProcess;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * An open-loop load at 1, 3 and 7 times the capacity, on three nodes with PostgreSQL and 256 MB each. A node that runs
 * out of heap ends, which fails the row.
 *
 * @param target {@code cluster} for 80% calls, 10% units of work and 10% creations, or {@code entity} for calls to one
 *     entity that block for 5 ms
 */
public record Overload(String name, String target, String database) implements Row {

  public static final int ACCOUNTS = 1_000;

  private static final int WARM_UP_SECONDS = 50;
  private static final int CAPACITY_SECONDS = 3;

  @Override
  public List<Product> products() {
    return Product.releasesAnd(List.of());
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster =
        Deployment.inProduction(Workload.Work.OVERLOAD, 3, database).start(product)) {
      cluster.first().ask("capacity cluster " + WARM_UP_SECONDS);
      offer(cluster.first(), 1, 5, figures);
      offer(cluster.first(), 3, 15, figures);
      offer(cluster.first(), 7, 15, figures);
      figures.add(name + ", losses of quorum", (double) cluster.sum("outages"));
    }
  }

  /** Measures the capacity each time, because it rises while the JIT compilers work. */
  private void offer(NodeProcess node, int factor, int seconds, Figures figures)
      throws IOException {
    double capacity = Double.parseDouble(node.ask("capacity " + target + " " + CAPACITY_SECONDS));
    double[] counts = Stream.of(
            node.ask("offer " + target + " " + capacity + " " + factor + " " + seconds)
                .split(" ", -1))
        .mapToDouble(Double::parseDouble)
        .toArray();
    String load = name + " at " + factor + "x, ";
    figures.add(load + "capacity per second", capacity);
    figures.add(load + "offered, % of the capacity", 100 * counts[0] / seconds / capacity);
    figures.add(load + "answered, % of the capacity", 100 * counts[1] / seconds / capacity);
    figures.add(load + "refused, % of the calls", 100 * counts[2] / counts[0]);
    figures.add(load + "unknown, % of the calls", 100 * counts[3] / counts[0]);
    figures.add(load + "ms until normal latency", counts[4]);
  }
}
