package io.supervised.comparison;

import java.util.BitSet;
import java.util.List;

/** Durable calls to tickets in PostgreSQL. The rows differ in what the calls do to indexes, and are compared with each other. */
record IndexedCalls(String name, Workload workload) implements Row {
  private static final int TICKETS = 1_500;

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    WorkloadCalls.createSchema(workload);
    try (Cluster cluster = new Cluster(product, 3, workload)) {
      cluster.first().ask("create 0 " + TICKETS);
      BitSet all = new BitSet();
      all.set(0, TICKETS);
      Turn.warm(cluster, Workload.IN_FLIGHT, all)
          .reportThroughput(name + ", 64 in flight", figures);
    }
  }
}
