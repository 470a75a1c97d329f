package io.supervised.faults.transfers;

import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.faults.network.Abilities;
import io.supervised.faults.network.Link;
import io.supervised.faults.network.Loopback;
import io.supervised.faults.network.Namespaces;
import io.supervised.faults.network.Network;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Nodes with a store and a client each, and the faults that they suffer. Not thread-safe. */
final class TransferCluster implements AutoCloseable {

  private static final int HEAP_MEGABYTES = 256;
  private static final int DATABASE_PORT_GAP = 5;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Twice the default lease, so that the majority takes over. */
  private static final Duration PARTITION = Duration.ofSeconds(6);

  private final List<Integer> nodes;
  private final Path folder;
  private final TransferQueue queue;
  private final Network network;
  private final @Nullable DatabaseProcess database;
  private final AppCluster processes;
  private final Map<Integer, TransferClient> clients = new TreeMap<>();

  TransferCluster(TransferOptions options, Path folder, TransferQueue queue) throws IOException {
    this.nodes = IntStream.rangeClosed(1, options.nodes()).boxed().toList();
    this.folder = folder;
    this.queue = queue;
    int server = options.nodes() + 1; // no partition cuts a node off from the database
    this.network = options.partitions() > 0
        ? namespaces(options.database() ? server : options.nodes())
        : new Loopback();
    this.database = options.database()
        ? DatabaseProcess.postgresql(
            network.address(server),
            network.prefix(server),
            options.port() + options.nodes() + DATABASE_PORT_GAP,
            folder.resolve("postgresql.log"))
        : null;
    this.processes = new AppCluster(
        folder,
        HEAP_MEGABYTES,
        settings(options),
        Account.class,
        TransitAccount.class,
        TransferCommands.class);
  }

  private static Network namespaces(int nodes) {
    if (!Abilities.ofThisMachine().namespaces()) {
      throw new IllegalArgumentException(
          "This machine cannot create network namespaces. Pass --partitions=0");
    }
    return Namespaces.open(nodes);
  }

  private Map<String, String> settings(TransferOptions options) {
    Map<String, String> settings = new HashMap<>();
    settings.put(TransferCommands.ACCOUNTS, String.valueOf(options.accounts()));
    settings.put(TransferCommands.RELIABLE, String.valueOf(options.reliable()));
    settings.put("supervised.cluster.name", folder.getFileName().toString());
    settings.put("supervised.transport.port", String.valueOf(options.port()));
    settings.put("supervised.node.start-timeout", TIMEOUT.toString());
    // Keys and reliable messages must not depend on the bean's durability.
    settings.put(
        "supervised.bean.account.durability", options.reliable() ? "handoff" : "each-call");
    if (database != null) {
      settings.put(AppNode.JDBC_URL, database.url());
      settings.put(AppNode.GRID_RETENTION, "PT1S");
      settings.put("supervised.store.data-source", AppNode.DATA_SOURCE);
      settings.put("supervised.bean.account.passivate-after", "1s");
    }
    if (network.canCut()) {
      settings.put(
          "supervised.transport.hosts",
          nodes.stream().map(network::address).collect(Collectors.joining(",")));
      settings.put("supervised.transport.insecure", "true");
    } else {
      settings.put("supervised.transport.port-range", String.valueOf(options.nodes()));
    }
    return settings;
  }

  /** Starts the nodes that are not running, and waits until all are members. */
  void recover() throws IOException {
    for (int node : nodes) {
      if (!clients.containsKey(node)) {
        // On loopback, the first node bootstraps alone, so it needs the journals of the others.
        Path store = folder.resolve(network.canCut() ? "store-" + node : "store");
        AppProcess process = processes.start(
            "n" + node,
            database == null ? Map.of("supervised.store.path", store.toString()) : Map.of(),
            network.prefix(node));
        clients.put(node, TransferClient.start(process, queue));
      }
    }
    for (TransferClient client : clients.values()) {
      await("all nodes are members", () -> Integer.parseInt(client.ask("members")) == nodes.size());
    }
  }

  void kill(int node) {
    Objects.requireNonNull(clients.remove(node)).kill();
  }

  void killAll() {
    clients.values().forEach(TransferClient::kill);
    clients.clear();
  }

  /** Isolates a node, and returns when the network has healed. */
  void partition(int node) throws InterruptedException {
    nodes.stream().filter(other -> other != node).forEach(other -> {
      network.cut(new Link(node, other));
      network.cut(new Link(other, node));
    });
    TimeUnit.NANOSECONDS.sleep(PARTITION.toNanos());
    network.mendAll();
  }

  void awaitAcknowledged(int transfers) {
    await(transfers + " transfers are acknowledged", () -> queue.acknowledged() >= transfers);
  }

  private void await(String description, Callable<Boolean> condition) {
    Awaitility.await(description)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(20))
        .atMost(TIMEOUT)
        .until(() -> {
          clients.values().forEach(TransferClient::checkHealthy);
          return condition.call();
        });
  }

  /** The number of passivated children that are in the database alone. */
  String archived() throws InterruptedException {
    return clients.values().iterator().next().ask("node.archived");
  }

  List<Statement> statements() throws InterruptedException {
    return Stream.of(clients.values().iterator().next().ask("statements").split(" ", -1))
        .map(Statement::parse)
        .toList();
  }

  /** Counts the transit accounts of some transfers that have paid but still exist. */
  int unclosed(int transfers) throws InterruptedException {
    return Integer.parseInt(clients.values().iterator().next().ask("unclosed", transfers));
  }

  @Override
  public void close() {
    killAll();
    processes.close();
    try {
      if (database != null) {
        database.close();
      }
    } finally {
      network.close();
    }
  }
}
