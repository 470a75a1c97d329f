package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** A remote call that activates a passivated order, against a durable call to an active one. */
public final class WakeUps implements Row {
  private static final int ORDERS = 6_000;
  private static final int ACTIVE_ORDERS = 100;
  private static final int WARM_UP_ROUNDS = 7;

  @Override
  public String name() {
    return "wake-ups";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3, new Workload(Workload.Work.ENTITY, true, ""))) {
      BitSet remote = remoteOrders(cluster);
      double waking = 0;
      for (int round = 0; round <= WARM_UP_ROUNDS; round++) {
        Waiting.until("passivation", () -> Collections.max(cluster.counts()) == 0);
        waking = Double.parseDouble(cluster.first().ask("each " + Cluster.text(remote)));
      }
      BitSet active = new BitSet();
      remote.stream().limit(ACTIVE_ORDERS).forEach(active::set);
      double durable = Turn.warm(cluster, 1, active).median();
      figures.add("call that activates, median µs", waking);
      figures.add("call to an active order, median µs", durable);
      figures.add("call that activates, in calls to an active order", waking / durable);
    }
  }

  /** Creates the orders in parts, each of which is still active when it is located. */
  private static BitSet remoteOrders(Cluster cluster) throws IOException {
    BitSet remote = new BitSet();
    for (int first = 0; first < ORDERS; first += ACTIVE_ORDERS) {
      BitSet part = new BitSet();
      part.set(first, first + ACTIVE_ORDERS);
      cluster.first().ask("each " + Cluster.text(part));
      remote.or(cluster.last().here());
    }
    return remote;
  }
}
