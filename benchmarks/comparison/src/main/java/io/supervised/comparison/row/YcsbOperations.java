package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.util.List;

/**
 * A workload of YCSB on a new cluster, in two consecutive periods. The system properties {@code ycsb.split} and
 * {@code ycsb.end} give their ends in seconds.
 *
 * @param updates the share of updates, from 0 to 1
 */
public record YcsbOperations(
    String name, double updates, int nodes, Workload workload, Product peer) implements Row {
  private static final int SPLIT = Integer.getInteger("ycsb.split", 45);
  private static final int END = Integer.getInteger("ycsb.end", 81);

  public static YcsbOperations inMemory(String name, double updates) {
    Workload workload = new Workload(Workload.Work.YCSB, true, "");
    return new YcsbOperations(name, updates, 3, workload, Product.HAZELCAST);
  }

  public static YcsbOperations inProduction(
      String name, double updates, int nodes, String database) {
    Workload workload =
        new Workload(Workload.Work.YCSB, true, database, Workload.Setup.PARTITIONED_TLS);
    return new YcsbOperations(name, updates, nodes, workload, Product.JDBC);
  }

  /** The same row for Supervised alone, whose entities are {@code @Pipelined}. */
  public Row pipelined() {
    Workload other =
        new Workload(Workload.Work.PIPELINED_YCSB, true, workload.database(), workload.setup());
    return new YcsbOperations(name + "-pipelined", updates, nodes, other, peer);
  }

  @Override
  public List<Product> products() {
    return workload.work() == Workload.Work.PIPELINED_YCSB
        ? List.of(Product.SUPERVISED)
        : List.of(Product.SUPERVISED, peer);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    if (peer == Product.JDBC) {
      WorkloadCalls.createSchema(workload);
    }
    try (Cluster cluster = new Cluster(product, product == Product.JDBC ? 1 : nodes, workload)) {
      cluster.first().ask("load-ycsb " + updates);
      cluster.first().ask("balance");
      double early = Double.parseDouble(cluster.first().ask("ycsb " + SPLIT));
      Counts counts = new Counts(cluster);
      double late = Double.parseDouble(cluster.first().ask("ycsb " + (END - SPLIT)));
      figures.add(name + ", first " + SPLIT + " s, operations/s", early);
      figures.add(name + ", " + SPLIT + " to " + END + " s, operations/s", late);
      counts.report(name + ", an operation", late * (END - SPLIT), figures);
    }
  }
}
