package io.supervised.faults.app;

import io.supervised.cdi.SupervisedExtension;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.registry.ChildRegistry;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A Weld SE application that answers one command per line. It halts when its input ends, so it cannot outlive the driver. */
public final class AppNode {

  /** The setting that enables the connection pool. */
  public static final String JDBC_URL = "app.jdbc-url";

  /** The bean name of the connection pool. */
  public static final String DATA_SOURCE = "database";

  /** The bean name of a second, small pool for discovery. */
  public static final String DISCOVERY_DATA_SOURCE = "discovery";

  /** The setting that shortens the time for which the data grid keeps passivated children that a database has, as an ISO-8601 duration. */
  public static final String GRID_RETENTION = "app.grid-retention";

  static final String REPLY = "reply: ";
  static final String FAILURE = "failure: ";

  private AppNode() {}

  /**
   * Runs the node, which is configured by system properties.
   *
   * @param beans class names; one class implements {@link AppCommands}
   */
  public static void main(String[] beans) {
    try {
      serve(start(beans));
    } catch (IOException | ClassNotFoundException | RuntimeException failure) {
      report(failure);
    }
    Runtime.getRuntime().halt(1);
  }

  private static SeContainer start(String[] beans) throws ClassNotFoundException {
    SeContainerInitializer initializer = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension());
    for (String bean : beans) {
      initializer.addBeanClasses(Class.forName(bean));
    }
    if (System.getProperty(JDBC_URL) != null) {
      initializer.addBeanClasses(AppDatabase.class);
    }
    return initializer.initialize();
  }

  private static void serve(SeContainer container) throws IOException {
    ClusterSupervisor node = container.select(ClusterSupervisor.class).get();
    AppCommands commands = container.select(AppCommands.class).get();
    if (System.getProperty(GRID_RETENTION) != null) {
      Duration retention = Duration.parse(System.getProperty(GRID_RETENTION));
      var _ = Executors.newSingleThreadScheduledExecutor()
          .scheduleWithFixedDelay(() -> evictFromGrid(node, retention), 1, 1, TimeUnit.SECONDS);
    }
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      try {
        Object reply = switch (line) {
          case "node.joined" -> node.localNode();
          case "node.heap" -> liveHeap();
          case "node.archived" -> archived(node);
          case "node.balanced" ->
            node.hasQuorum() && node.isBalanced() ? node.nodes().size() : 0;
          default -> commands.execute(List.of(line.split(" ", -1)));
        };
        System.out.println(REPLY + reply);
      } catch (Exception failure) {
        report(failure);
      }
    }
  }

  private static String archived(ClusterSupervisor node) {
    try {
      return String.valueOf(Math.max(0, node.countPassivatedChildren() - passivatedInGrid(node)));
    } catch (RuntimeException recovering) {
      return "an unknown number of";
    }
  }

  private static long liveHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static void report(Exception failure) {
    failure.printStackTrace(System.err);
    System.out.println(FAILURE + failure.toString().replace('\n', ' '));
  }

  /** Drops the passivated children that the database has had for this time, sooner than the node would. */
  private static void evictFromGrid(ClusterSupervisor supervisor, Duration age) {
    DeliveryControl.node(supervisor)
        .ifPresent(node -> node.parts().hosting.segments.maintenance().evictFromGrid(age));
  }

  /** The number of passivated children that the data grid has evicted from the heap, but still holds. */
  private static long passivatedInGrid(ClusterSupervisor supervisor) {
    ChildRegistry registry =
        DeliveryControl.node(supervisor).orElseThrow().parts().hosting.registry;
    return registry.listings().forEachResident((key, entry) -> {});
  }
}
