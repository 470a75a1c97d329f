package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Events from one node to a subscriber on each of three nodes. */
public final class Events implements Row {

  private static final int WARM_UP_TURNS = Integer.getInteger("events.warm-up", 12);
  private static final int TURNS = 3;

  @Override
  public String name() {
    return "events";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3)) {
      for (int node = 0; node < 3; node++) {
        cluster.node(node).ask("subscribe " + node);
      }
      figures.add(
          "delivered to all, events/s", median(cluster, "throughput-of-ticks", WARM_UP_TURNS));
      figures.add(
          "to two other nodes, median µs", median(cluster, "latency-of-ticks", WARM_UP_TURNS / 4));
    }
  }

  private static double median(Cluster cluster, String order, int warmUp) throws IOException {
    double[] turns = new double[warmUp + TURNS];
    for (int turn = 0; turn < turns.length; turn++) {
      turns[turn] = Double.parseDouble(cluster.first().ask(order));
    }
    Arrays.sort(turns, warmUp, turns.length);
    return turns[warmUp + TURNS / 2];
  }
}
