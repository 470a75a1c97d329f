package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.util.BitSet;
import java.util.List;

/** Whole lives of orders: each has a new id, and is created, changed twice and deleted by one of 64 threads. */
public record Lives(String name, Workload workload, Product peer) implements Row {

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, peer);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    if (peer == Product.JDBC) {
      WorkloadCalls.createSchema(workload);
    }
    try (Cluster cluster = new Cluster(product, product == Product.JDBC ? 1 : 3, workload)) {
      if (product == Product.JDBC) {
        cluster.create(0, 0);
      }
      Turn turn = Turn.sustained(cluster, Workload.IN_FLIGHT, new BitSet());
      figures.add(name + ", per second", turn.perSecond());
      figures.add(name + ", p99 µs", turn.p99());
      figures.add(name + ", CPU µs of the JVMs per life", turn.cpuPerCall());
    }
  }
}
