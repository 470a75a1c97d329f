package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import io.supervised.comparison.Workload;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** Remote calls under a {@link Workload}, against a product that gives the same guarantee. */
public record WorkloadCalls(String name, Workload workload, Product peer) implements Row {
  /** Dropped and created for each run. */
  public static final String SCHEMA = "supervised_comparison";

  /** Counters from this number on are pipelined, where a product makes that distinction. */
  public static final int FIRST_HOT = 1_500;

  public static final int COUNTERS = FIRST_HOT + 100;

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, peer);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    if (peer == Product.JDBC) {
      createSchema(workload);
    }
    boolean clustered = product != Product.JDBC && product != Product.THREAD_POOL;
    try (Cluster cluster = new Cluster(product, clustered ? 3 : 1, workload)) {
      cluster.create(0, COUNTERS);
      Waiting.until(
          "counters on each node", () -> Collections.min(cluster.counts()) >= COUNTERS / 4);
      BitSet remote = cluster.last().here();
      Turn.warm(cluster, Workload.IN_FLIGHT, remote.get(0, FIRST_HOT))
          .reportThroughput(name + ", 64 in flight", figures);
      if (peer == Product.HAZELCAST && workload.setup() == Workload.Setup.REPLICATED) {
        Turn.warm(cluster, 1, remote.get(0, FIRST_HOT))
            .reportLatency(name + ", one at a time", figures);
      }
      if (peer == Product.HAZELCAST && workload.work() == Workload.Work.COUNTER) {
        BitSet hot = new BitSet();
        hot.set(remote.nextSetBit(FIRST_HOT));
        Turn.warm(cluster, Workload.IN_FLIGHT, hot)
            .reportThroughput(name + ", one hot child", figures);
      }
    }
  }

  static void createSchema(Workload workload) throws SQLException {
    if (workload.database().isEmpty()) {
      throw new IllegalArgumentException("give -Ddatabase=<JDBC URL of a PostgreSQL database>");
    }
    try (Connection connection = DriverManager.getConnection(workload.database());
        Statement statement = connection.createStatement()) {
      statement.execute("DROP SCHEMA IF EXISTS " + SCHEMA + " CASCADE");
      statement.execute("CREATE SCHEMA " + SCHEMA);
    }
  }
}
