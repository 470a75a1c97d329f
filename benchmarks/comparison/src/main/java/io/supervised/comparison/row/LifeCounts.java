package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/** Counts the work of all three nodes for one life and for one start with its first change, with one caller that waits for every step. */
public final class LifeCounts implements Row {

  private static final int REPETITIONS = 1_000;

  /** The ids of lives count from zero. */
  private static final int FIRST_STARTED = 10 * REPETITIONS;

  @Override
  public String name() {
    return "life-counts";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    try (Cluster cluster = new Cluster(product, 3, new Workload(Workload.Work.LIFE, true, ""))) {
      BitSet started = new BitSet();
      started.set(FIRST_STARTED, FIRST_STARTED + REPETITIONS);
      long classes = cluster.first().number("classes");
      cluster.first().ask("each-life " + REPETITIONS);
      figures.add("the first lives, classes that the caller's node loads", (double)
          (cluster.first().number("classes") - classes));
      count(cluster, "each-life " + REPETITIONS, "a life", figures);
      count(cluster, "each " + Cluster.text(started), "a start", figures);
    }
  }

  private static void count(Cluster cluster, String order, String subject, Figures figures)
      throws IOException {
    Counts counts = new Counts(cluster);
    cluster.first().ask(order);
    counts.report(subject, REPETITIONS, figures);
  }
}
