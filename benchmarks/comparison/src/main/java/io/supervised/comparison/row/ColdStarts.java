package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import java.util.List;

/** A process with one node, from its start to the first answer. */
public final class ColdStarts implements Row {

  @Override
  public String name() {
    return "cold";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED, Product.INFINISPAN, Product.PEKKO, Product.HAZELCAST);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    long begun = System.nanoTime();
    try (Cluster cluster = new Cluster(product, 1)) {
      cluster.create(0, 1);
      cluster.first().ask("recovery " + Cluster.text(cluster.first().here()));
      figures.add("first answer of a process, ms", (System.nanoTime() - begun) / 1e6);
    }
  }
}
