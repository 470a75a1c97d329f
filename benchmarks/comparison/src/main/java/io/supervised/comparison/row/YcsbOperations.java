package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.io.IOException;
import java.util.List;

/** Workloads of YCSB in a steady state, one after the other on the same cluster. */
public record YcsbOperations(String name, Deployment deployment, List<Mix> mixes) implements Row {

  /** A workload of YCSB, and the number of its operations before it is measured. */
  public record Mix(String name, String operation, int warmUp) {}

  // Each names the operation with its share of updates.
  static final String A = "ycsb 0.5";
  private static final String B = "ycsb 0.05";
  private static final String C = "ycsb 0";

  /** All products reach it, so it shows their latencies apart from their throughput. */
  private static final int EQUAL_RATE = 2_000;

  public static Row ofA(String name, Deployment deployment, int warmUp) {
    return new YcsbOperations(name, deployment, List.of(new Mix(name, A, warmUp)));
  }

  /** B and C need only a short further warm-up, because A runs all of their code. */
  public static Row ofAToC(String name, Deployment deployment, int warmUp) {
    return new YcsbOperations(
        name,
        deployment,
        List.of(
            new Mix(name + "-a", A, warmUp),
            new Mix(name + "-b", B, warmUp / 5),
            new Mix(name + "-c", C, warmUp / 5)));
  }

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      insertRecords(cluster);
      SteadyState steady = new SteadyState(deployment, cluster, figures);
      for (Mix mix : mixes) {
        steady.warmUp(mix.name, mix.operation, mix.warmUp);
        steady.measure(mix.name, mix.operation);
        if (deployment.hasDatabase()) {
          figures.add(
              mix.name + ", p99 µs at " + EQUAL_RATE + " per second",
              Double.parseDouble(
                  cluster.first().ask("latency-at " + EQUAL_RATE + " " + mix.operation)));
        }
      }
    }
  }

  static void insertRecords(Cluster cluster) throws IOException {
    cluster.first().ask("load-ycsb");
    cluster.first().ask("balance");
  }
}
