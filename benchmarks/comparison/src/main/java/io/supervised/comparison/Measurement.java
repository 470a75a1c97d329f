package io.supervised.comparison;

import java.io.IOException;

/**
 * What a node has measured in one period of a {@link ClosedLoad}.
 *
 * @param p99 in microseconds
 * @param growth the throughput of the second half of the period, divided by that of the first
 */
public record Measurement(long operations, double perSecond, double p99, double growth) {

  /** Lets the first node repeat an operation for this time. */
  public static Measurement of(Cluster cluster, String operation, int seconds) throws IOException {
    String[] words = cluster.first().ask("measure " + seconds + " " + operation).split(" ", -1);
    return new Measurement(
        Long.parseLong(words[0]),
        Double.parseDouble(words[1]),
        Double.parseDouble(words[2]),
        Double.parseDouble(words[3]));
  }

  /** The answer of the node. */
  String text() {
    return operations + " " + perSecond + " " + p99 + " " + growth;
  }
}
