package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.NodeProcess;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** Remote and local calls that replicate nothing. */
public final class Calls implements Row {

  private static final int COUNTERS = 2_000;

  /** Nearly a third, because a counter that moves to the caller afterwards would count as remote. */
  private static final int COUNTERS_OF_A_NODE = COUNTERS * 31 / 100;

  @Override
  public String name() {
    return "calls";
  }

  @Override
  public List<Product> products() {
    return Product.releasesAnd(List.of(Product.JGROUPS, Product.PEKKO));
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3)) {
      cluster.create(0, COUNTERS);
      Waiting.until(
          "counters on each node", () -> Collections.min(cluster.counts()) >= COUNTERS_OF_A_NODE);
      BitSet there = counters(cluster.last());
      Turn.warm(cluster, Workload.IN_FLIGHT, there)
          .reportThroughput("remote, 64 in flight", figures);
      Turn.warm(cluster, 1, there).reportLatency("remote, one at a time", figures);
      if (product != Product.JGROUPS) { // there it is a cell of an array
        Turn.warm(cluster, Workload.IN_FLIGHT, counters(cluster.first()))
            .reportThroughput("local, 64 in flight", figures);
      }
    }
  }

  private static BitSet counters(NodeProcess node) throws IOException {
    BitSet counters = node.here();
    counters.clear(COUNTERS, Math.max(COUNTERS, counters.length()));
    return counters;
  }
}
