package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The nodes on which a row runs, and the products that Supervised is compared with there. */
public record Deployment(int nodes, Workload workload, List<Product> peers) {

  /** Three nodes that each have a change before the reply. */
  public static Deployment inMemory(Workload.Work work, Product... peers) {
    return new Deployment(3, new Workload(work, true, ""), List.of(peers));
  }

  /** Partitioned state, encrypted traffic, and a commit in PostgreSQL before the reply. */
  public static Deployment inProduction(
      Workload.Work work, int nodes, String database, Product... peers) {
    Workload workload = new Workload(work, true, database, Workload.Setup.PARTITIONED_TLS);
    return new Deployment(nodes, workload, List.of(peers));
  }

  List<Product> products() {
    return Product.releasesAnd(peers);
  }

  boolean hasDatabase() {
    return workload.setup() == Workload.Setup.PARTITIONED_TLS;
  }

  /** Starts a cluster without data. Plain JDBC is always one process. */
  Cluster start(Product product) throws IOException, SQLException {
    if (hasDatabase()) {
      WorkloadCalls.createSchema(workload);
    }
    return new Cluster(product, product == Product.JDBC ? 1 : nodes, workload);
  }
}
