package io.supervised.faults.heap;

import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.launcher.DatabaseProcess;
import io.supervised.lock.RateLimits;
import io.supervised.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** Three processes of 256 MB in the production set-up: PostgreSQL, partitioned state and TLS. Not thread-safe. */
final class Shop implements AutoCloseable {

  static final int NODES = 3;
  private static final int HEAP_MEGABYTES = 256;

  private final DatabaseProcess database;
  private final AppCluster cluster;
  private final List<AppProcess> nodes = new ArrayList<>();
  private final long created = System.nanoTime();

  /** Starts the database. The logs go to the folder of this name in {@code target}. */
  Shop(String name) throws IOException {
    Path logs = Files.createDirectories(Path.of("target", name));
    database = DatabaseProcess.postgresql(TestPorts.draw(), logs.resolve("database.log"));
    Map<String, String> production = Map.ofEntries(
        Map.entry(AppNode.JDBC_URL, database.url()),
        Map.entry("supervised.data-source", AppNode.DATA_SOURCE),
        Map.entry("supervised.cluster.name", name),
        Map.entry("supervised.transport.port", Integer.toString(TestPorts.draw())),
        Map.entry("supervised.transport.secret", "only-for-this-test-on-loopback"));
    cluster = new AppCluster(
        logs,
        HEAP_MEGABYTES,
        production,
        Checkout.class,
        Stock.class,
        Payments.class,
        Customers.class,
        Customers.Visit.class,
        Customers.Entrance.class,
        Customers.Supplier.class,
        Probe.class,
        Probe.Bystander.class,
        ShopCommands.class,
        Workflows.class,
        RateLimits.class);
    cluster.keepJvmDefaults();
  }

  /** Starts the nodes with further settings, and waits until they are balanced. */
  void start(Map<String, String> settings) throws IOException {
    for (int node = 0; node < NODES; node++) {
      Map<String, String> own = new HashMap<>(settings);
      own.put("supervised.transport.bind-address", "127.0.0." + (node + 1));
      nodes.add(cluster.start("node-" + node, own));
    }
    AppCluster.awaitBalanced(nodes);
  }

  /** The nodes that have not been killed. */
  List<AppProcess> nodes() {
    return List.copyOf(nodes);
  }

  void killLastNode() {
    nodes.remove(nodes.size() - 1).kill();
  }

  String askOne(String question) throws InterruptedException {
    return nodes.get(0).ask(question);
  }

  List<String> askAll(Object... words) throws InterruptedException {
    nodes.forEach(node -> node.send(words));
    List<String> replies = new ArrayList<>();
    for (AppProcess node : nodes) {
      replies.add(node.reply());
    }
    return replies;
  }

  long sum(String question) throws InterruptedException {
    return askAll(question).stream().mapToLong(Long::parseLong).sum();
  }

  /** Prints the progress in each interval until a condition holds. The time limit is that of the test. */
  void watch(String phase, Duration interval, Callable<Boolean> done) {
    Awaitility.await(phase)
        .pollInSameThread()
        .pollInterval(interval)
        .dontCatchUncaughtExceptions()
        .forever()
        .until(() -> {
          printProgress(phase);
          return done.call();
        });
  }

  void printProgress(String phase) throws InterruptedException {
    System.out.printf(
        "%d s, %s: problems %s%n",
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - created), phase, askOne("problems"));
    for (AppProcess node : nodes) {
      String progress = node.ask("progress");
      System.out.printf("  %s: CPU %d s, %s%n", node.name(), node.cpu().toSeconds(), progress);
    }
  }

  Map<String, Long> rowsByTable() throws SQLException {
    Map<String, Long> rows = new TreeMap<>();
    try (Connection connection = DriverManager.getConnection(database.url());
        ResultSet tables =
            connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"});
        Statement statement = connection.createStatement()) {
      while (tables.next()) {
        String table = tables.getString("TABLE_NAME");
        try (ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM " + table)) {
          count.next();
          rows.put(table, count.getLong(1));
        }
      }
    }
    return rows;
  }

  @Override
  public void close() {
    try (database) {
      cluster.close();
    }
  }
}
