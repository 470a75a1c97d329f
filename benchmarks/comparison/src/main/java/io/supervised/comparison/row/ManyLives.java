package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.Product;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** What many {@link Lives} leave in the heap and in the table, once their tombstones have expired. */
public record ManyLives(Workload workload) implements Row {

  /** The retention of tombstones. */
  public static final Duration RETENTION = Duration.ofSeconds(5);

  private static final int WARM_UP_LIVES = 20_000;
  private static final int BATCH = 10_000;
  private static final int LIVES = Integer.getInteger("lives", 2_000_000);
  private static final Duration LIMIT = Duration.ofMinutes(Integer.getInteger("minutes", 28));

  @Override
  public String name() {
    return "many-lives";
  }

  @Override
  public List<Product> products() {
    return List.of(Product.SUPERVISED);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    WorkloadCalls.createSchema(workload);
    try (Cluster cluster = new Cluster(product, 3, workload)) {
      live(cluster, WARM_UP_LIVES);
      reportRemains("before", cluster, figures);
      long begun = System.nanoTime();
      long lives = live(cluster, LIVES);
      figures.add("many lives, number", (double) lives);
      figures.add("many lives, per second", lives * 1e9 / (double) (System.nanoTime() - begun));
      reportRemains("after", cluster, figures);
    }
  }

  /** Returns the number of lives, which is lower if the time limit has passed. */
  private static long live(Cluster cluster, long wanted) throws IOException {
    long begun = System.nanoTime();
    long lives = 0;
    while (lives < wanted && System.nanoTime() - begun < LIMIT.toNanos()) {
      long batch = Math.min(BATCH, wanted - lives);
      cluster.first().ask("repeat " + batch + " life");
      lives += batch;
    }
    return lives;
  }

  private void reportRemains(String when, Cluster cluster, Figures figures)
      throws IOException, SQLException {
    // a segment purges a tombstone within two periods, each of which is up to twice the retention
    long before;
    long rows = rows();
    do {
      LockSupport.parkNanos(RETENTION.multipliedBy(3).toNanos());
      before = rows;
      rows = rows();
    } while (rows < before);
    figures.add("rows " + when + " many lives", (double) rows);
    figures.add("MB of heap on three nodes " + when + " many lives", cluster.sum("heap") / 1e6);
  }

  private long rows() throws SQLException {
    try (Connection connection = DriverManager.getConnection(workload.database());
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery(
            "SELECT COUNT(*) FROM " + WorkloadCalls.SCHEMA + ".supervised_entry")) {
      count.next();
      return count.getLong(1);
    }
  }
}
