package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.util.List;

/**
 * Workflows of 3 and then of 100 empty steps on the same cluster, 64 in flight, each step stored in PostgreSQL.
 *
 * @param warmUp a number of runs of 3 steps
 */
public record WorkflowRuns(String name, Deployment deployment, int warmUp) implements Row {
  private static final int SHORT = 3;
  private static final int LONG = 100;
  private static final int WARM_UP_OF_LONG_RUNS = 4 * Workload.IN_FLIGHT;

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      SteadyState steady = new SteadyState(deployment, cluster, figures);
      for (int steps : List.of(SHORT, LONG)) {
        String load = name + ", " + steps + " steps";
        String operation = "workflow " + steps;
        steady.warmUp(load, operation, steps == SHORT ? warmUp : WARM_UP_OF_LONG_RUNS);
        steady.measure(load, operation);
      }
    }
  }
}
