package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The waits of threads, writing system calls and allocated bytes of all nodes since the creation of this object. */
final class Counts {
  private final Cluster cluster;
  private final Map<String, Long> before = new LinkedHashMap<>();

  Counts(Cluster cluster) throws IOException {
    this.cluster = cluster;
    for (String count : List.of("waits", "writes", "allocated")) {
      before.put(count, cluster.sum(count));
    }
  }

  void report(String subject, double operations, Row.Figures figures) throws IOException {
    for (Map.Entry<String, Long> count : before.entrySet()) {
      long since = cluster.sum(count.getKey()) - count.getValue();
      figures.add(subject + ", " + count.getKey(), since / operations);
    }
  }
}
