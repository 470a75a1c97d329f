package io.supervised.comparison.row;

import io.supervised.benchmarks.DatabaseProcesses;
import io.supervised.comparison.Cluster;
import io.supervised.comparison.Measurement;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Warms a cluster up, and measures it. The warm-up is a number of operations, because in equal times a faster product
 * would also get warmer. The system property {@code warm-up-scale} multiplies that number, and {@code seconds} is the
 * length of a measured period.
 */
final class SteadyState {
  private static final double SCALE = Double.parseDouble(System.getProperty("warm-up-scale", "1"));
  private static final int SECONDS = Integer.getInteger("seconds", 10);
  private static final int MOST_PARTS = 10;

  /** In a shorter part of the warm-up, most threads would be idle for much of the time. */
  private static final int SHORTEST_PART = 2 * Workload.IN_FLIGHT;

  private final Cluster cluster;
  private final Row.Figures figures;
  private final Optional<DatabaseProcesses> database;

  SteadyState(Deployment deployment, Cluster cluster, Row.Figures figures) throws SQLException {
    this.cluster = cluster;
    this.figures = figures;
    this.database = deployment.hasDatabase()
        ? DatabaseProcesses.find(deployment.workload().database())
        : Optional.empty();
    if (deployment.hasDatabase() && database.isEmpty()) {
      System.err.println("PostgreSQL is not a local process, so its CPU time is not reported.");
    }
  }

  /** Prints the throughput of consecutive parts, which shows whether it has become level. */
  void warmUp(String load, String operation, int operations) throws IOException {
    long scaled = Math.round(operations * SCALE);
    long parts = Math.max(1, Math.min(MOST_PARTS, scaled / SHORTEST_PART));
    long part = scaled / parts;
    System.err.printf("Warm-up of %s in parts of %d operations, per second:", load, part);
    for (int done = 0; done < parts; done++) {
      String perSecond = cluster.first().ask("repeat " + part + " " + operation);
      System.err.printf(" %.0f", Double.parseDouble(perSecond));
    }
    System.err.println();
  }

  /** Reports the figures of one period, and returns its number of operations. */
  long measure(String load, String operation) throws IOException {
    Counts counts = new Counts(cluster);
    long ofNodes = -cluster.processorNanos();
    long ofDatabase = -databaseNanos();
    Measurement seen = Measurement.of(cluster, operation, SECONDS);
    ofNodes += cluster.processorNanos();
    ofDatabase += databaseNanos();
    double operations = (double) seen.operations();
    figures.add(load + ", per second", seen.perSecond());
    figures.add(load + ", second half in % of the first", 100 * seen.growth());
    figures.add(load + ", p99 µs", seen.p99());
    figures.add(load + ", CPU µs of the JVMs per operation", ofNodes / 1e3 / operations);
    if (database.isPresent()) {
      figures.add(
          load + ", CPU µs of the JVMs and PostgreSQL per operation",
          (ofNodes + ofDatabase) / 1e3 / operations);
    }
    counts.report(load + ", an operation", operations, figures);
    return seen.operations();
  }

  private long databaseNanos() {
    return database.map(DatabaseProcesses::processorNanos).orElse(0L);
  }
}
