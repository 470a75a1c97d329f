package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The kill -9 of one of three nodes, until a caller on another one has changed the first of its counters, and all of them. */
public record Crashes(String name, Deployment deployment) implements Row {

  private static final int COUNTERS = Integer.getInteger("crashes.counters", 10_000);
  private static final long SETTLING_SECONDS = 10; // the JIT compiler still works

  @Override
  public List<Product> products() {
    return deployment.products();
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = deployment.start(product)) {
      cluster.create(0, COUNTERS);
      BitSet all = new BitSet();
      all.set(0, COUNTERS);
      cluster.first().ask("recovery " + Cluster.text(all)); // each has been changed once
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
      String lost = Cluster.text(cluster.last().here());
      cluster.kill();
      String[] millis = cluster.first().ask("recovery " + lost).split(" ", -1);
      figures.add(name + ", first answer after kill -9, ms", Double.parseDouble(millis[0]));
      figures.add(name + ", all answer after kill -9, ms", Double.parseDouble(millis[1]));
    }
  }
}
