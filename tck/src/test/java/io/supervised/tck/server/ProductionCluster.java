package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.faults.Folders;
import io.supervised.launcher.DatabaseKind;
import io.supervised.tck.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/** Servers of one kind and a PostgreSQL server, set up as {@code docs/operations/production.md} says. */
final class ProductionCluster implements AutoCloseable {

  /** Packs the application into a folder. */
  interface Packer {
    Path pack(Path folder) throws IOException;
  }

  private static final int PORTS = 100;

  /** Above the first port of a server, and used by none of them. */
  private static final int ADMIN_PORT = 95;

  /** The default timeouts in seconds, which a busy machine extends like those of the tests. */
  private static final Map<String, Integer> TIMEOUTS = Map.of(
      "supervised.node.start-timeout", 30,
      "supervised.transport.outage-tolerance", 30,
      "supervised.lease.duration", 3,
      "supervised.call.deadline", 5,
      "supervised.store.timeout", 2,
      "supervised.shutdown.drain-timeout", 15);

  private final ApplicationServer server;
  private final Path folder;
  private final DatabaseServer postgres;
  private final Production production;
  private final PortArea ports;
  private final List<ServerNode> nodes = new ArrayList<>();

  ProductionCluster(ApplicationServer server, String purpose, Packer application)
      throws IOException {
    this.server = server;
    folder = ServerFiles.work().resolve("nodes").resolve(server.id() + "-" + purpose);
    Folders.clear(folder);
    Path war = application.pack(ServerFiles.made(folder));
    String recipe = ProductionGuide.block(server.recipeHeading());
    postgres = new DatabaseServer(DatabaseKind.POSTGRESQL);
    production = new Production(
        war,
        ClassFiles.sourceOf(org.postgresql.Driver.class),
        recipe,
        Map.of(
            "DB_URL", postgres.url().replaceFirst("\\?.*", ""),
            "DB_USER", "test",
            "DB_PASSWORD", "unchecked",
            "CLUSTER_SECRET", "secret-of-the-test-cluster",
            "ADMIN_TOKEN", "token-of-the-test-cluster"));
    ports = PortArea.draw();
    Runtime.getRuntime().addShutdownHook(new Thread(this::endNodes)); // if the test is broken off
  }

  /** Starts the nodes {@code a}, {@code b} and so on, and does not wait for their applications. */
  List<ServerNode> start(int count, Map<String, String> settings) throws IOException {
    List<NodePlan> plans = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      NodePlan plan = plan(i, settings);
      Launch launch = server.prepare(plan, production);
      Map<String, String> environment = new HashMap<>(launch.environment());
      environment.putAll(production.environment());
      nodes.add(new ServerNode(
          plan,
          new Launch(launch.command(), environment, launch.port(), launch.deployments()),
          folder.resolve(plan.name() + ".log")));
      plans.add(plan);
    }
    for (int i = 0; i < count; i++) {
      ServerNode node = nodes.get(i);
      Starting.holds(() -> {
        node.requireAlive();
        assertThat(Ports.answers(node.httpPort())).as("%s listens", node.name()).isTrue();
      });
      server.afterFirstStart(plans.get(i), production);
    }
    return List.copyOf(nodes);
  }

  /** The nodes share a machine, so each gets a loopback address of its own. */
  private NodePlan plan(int index, Map<String, String> settings) {
    String name = Character.toString('a' + index);
    int port = ports.servers() + index * PORTS;
    Map<String, String> properties = new HashMap<>(settings);
    properties.put("supervised.node.name", name);
    properties.put("supervised.transport.bind-address", "127.0.0." + (index + 1));
    properties.put("supervised.transport.port", Integer.toString(ports.transport()));
    properties.put("supervised.admin.port", Integer.toString(port + ADMIN_PORT));
    if (Eventually.multiplier() > 1) {
      TIMEOUTS.forEach(
          (key, seconds) -> properties.put(key, (long) (seconds * Eventually.multiplier()) + "s"));
    }
    return new NodePlan(
        name,
        ServerFiles.made(folder.resolve(name)),
        port,
        new Archives(folder, List.of(), false, false),
        Optional.empty(),
        properties);
  }

  /** Returns when the readiness probe of the node's admin endpoint answers with 200. */
  static void awaitReadiness(ServerNode node) {
    Questions admin = new Questions(node.port() + ADMIN_PORT);
    Starting.holds(() -> admin.get("health/ready"));
  }

  /** Separates all nodes from each other. They still reach the database, and answer requests. */
  LoopbackPartition partition() {
    return new LoopbackPartition(ports.transport(), ports.servers() - 1);
  }

  Path war() {
    return production.war();
  }

  DataSource database() {
    return postgres.source();
  }

  private void endNodes() {
    nodes.forEach(ServerNode::end);
  }

  @Override
  public void close() {
    try (ports;
        postgres) {
      endNodes();
    }
  }
}
