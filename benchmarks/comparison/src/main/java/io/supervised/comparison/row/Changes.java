package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A third node that joins and leaves in order, while a caller asks some counters all the time. */
public final class Changes implements Row {

  private static final int COUNTERS = 10_000;
  private static final int ASKED = 400;
  private static final double EVEN = 1.25;
  private static final long SETTLING_SECONDS = 5;

  @Override
  public String name() {
    return "changes";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 2)) {
      cluster.create(0, COUNTERS);
      cluster.first().ask("watch " + Cluster.text(sample()));
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
      cluster.first().ask("watched");

      cluster.grow();
      long joined = System.nanoTime();
      awaitBalance(cluster);
      figures.add("balanced after a join, ms", (System.nanoTime() - joined) / 1e6);
      tell("join", cluster, figures);

      cluster.shrink();
      cluster.awaitCounters(COUNTERS);
      tell("leave", cluster, figures);
    }
  }

  private static BitSet sample() {
    BitSet sample = new BitSet();
    for (int counter = 0; counter < COUNTERS; counter += COUNTERS / ASKED) {
      sample.set(counter);
    }
    return sample;
  }

  private static void awaitBalance(Cluster cluster) throws Exception {
    Waiting.until("as many counters on each node", () -> {
      cluster.awaitCounters(COUNTERS);
      List<Long> counts = cluster.counts();
      return Collections.max(counts) * counts.size() <= EVEN * COUNTERS;
    });
  }

  private static void tell(String change, Cluster cluster, Figures figures)
      throws IOException, InterruptedException {
    TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
    String[] seen = cluster.first().ask("watched").split(" ", -1);
    figures.add("longest downtime in a " + change + ", ms", Double.parseDouble(seen[0]));
    figures.add("failed calls in a " + change, Double.parseDouble(seen[1]));
  }
}
