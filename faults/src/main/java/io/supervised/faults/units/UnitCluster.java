package io.supervised.faults.units;

import static java.util.Objects.requireNonNull;

import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.faults.network.Abilities;
import io.supervised.faults.network.Link;
import io.supervised.faults.network.Loopback;
import io.supervised.faults.network.Namespaces;
import io.supervised.faults.network.Network;
import io.supervised.launcher.DatabaseProcess;
import io.supervised.launcher.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three processes that record one history after another, and the faults that they suffer. Not thread-safe. */
final class UnitCluster implements AutoCloseable {

  enum Mode {
    MEMORY,
    DIRECTORY,
    /** With partitioned state. */
    POSTGRESQL
  }

  enum Fault {
    KILL,
    PAUSE,
    PARTITION,
    RESTART
  }

  private static final int NODES = 3;
  private static final int HEAP_MEGABYTES = 200;
  private static final int DATABASE_PORT_GAP = 8;

  /** Longer than the default lease, so that the majority takes over. */
  private static final Duration ISOLATION = Duration.ofSeconds(6);

  private final Mode mode;
  private final Path folder;
  private final int answers;
  private final Network network;
  private final @Nullable DatabaseProcess database;
  private final AppCluster processes;
  private final Map<Integer, AppProcess> running = new TreeMap<>();
  private int recordings;

  /**
   * Starts no node yet.
   *
   * @param answers the number of successes that the clients of a node have before and after each fault
   */
  UnitCluster(Mode mode, boolean partitions, int port, int answers, Path folder)
      throws IOException {
    if (partitions && !Abilities.ofThisMachine().namespaces()) {
      throw new IllegalArgumentException(
          "This machine cannot create network namespaces. Omit 'partition' from --kinds");
    }
    this.mode = mode;
    this.folder = Files.createDirectories(folder);
    this.answers = answers;
    int server = NODES + 1; // no partition cuts a node off from the database
    this.network = partitions ? Namespaces.open(server) : new Loopback();
    this.database = mode == Mode.POSTGRESQL
        ? DatabaseProcess.postgresql(
            network.address(server),
            network.prefix(server),
            port + DATABASE_PORT_GAP,
            folder.resolve("postgresql.log"))
        : null;
    this.processes = new AppCluster(
        folder, HEAP_MEGABYTES, settings(port), Journal.class, Teller.class, UnitClients.class);
  }

  private Map<String, String> settings(int port) {
    Map<String, String> settings = new HashMap<>();
    settings.put("supervised.cluster.name", "units-" + ProcessHandle.current().pid());
    settings.put("supervised.transport.port", String.valueOf(port));
    settings.put("supervised.node.start-timeout", "5m");
    settings.put("supervised.segments", "16");
    settings.put("supervised.call.deadline", "5s");
    if (database != null) {
      settings.put(AppNode.JDBC_URL, database.url());
      settings.put(AppNode.GRID_RETENTION, "PT1S");
      settings.put("supervised.store.data-source", AppNode.DATA_SOURCE);
      settings.put("supervised.registry", "distributed");
      settings.put("supervised.replicas", "2");
    }
    if (network.canCut()) {
      settings.put(
          "supervised.transport.hosts",
          IntStream.rangeClosed(1, NODES)
              .mapToObj(network::address)
              .collect(Collectors.joining(",")));
      settings.put("supervised.transport.insecure", "true");
    } else {
      settings.put("supervised.transport.port-range", String.valueOf(NODES));
    }
    return settings;
  }

  /**
   * Records a history on entities of its own. A node that the last fault has ended returns only for the next history.
   *
   * @param units false for the same steps as ordinary calls
   */
  UnitHistory record(String name, long seed, List<Fault> faults, boolean units)
      throws IOException, InterruptedException {
    Path history = Files.createDirectories(folder.resolve(name));
    Random random = new Random(seed);
    List<AppProcess> recording = new ArrayList<>();
    for (int done = 0; done < Math.max(1, faults.size()); done++) {
      if (!faults.isEmpty() || running.isEmpty()) {
        recover();
      }
      for (AppProcess node : running.values()) {
        if (!recording.contains(node)) {
          node.ask("start", history, ++recordings, random.nextLong(), units);
          recording.add(node);
        }
      }
      askAll("await", answers);
      if (done < faults.size()) {
        inject(faults.get(done), 1 + random.nextInt(NODES));
        askAll("await", answers);
      }
    }
    askAll("stop");
    running
        .values()
        .iterator()
        .next()
        .ask("finish", String.join(" ", UnitHistory.read(history).journals()));
    return UnitHistory.read(history);
  }

  private void askAll(Object... command) throws InterruptedException {
    running.values().forEach(node -> node.send(command));
    for (AppProcess node : running.values()) {
      node.reply();
    }
  }

  /** Starts the nodes that are not running, and waits until all have their share. */
  private void recover() throws IOException {
    for (int node = 1; node <= NODES; node++) {
      if (!running.containsKey(node)) {
        Path store = folder.resolve(network.canCut() ? "store-" + node : "store");
        running.put(
            node,
            processes.start(
                "n" + node,
                mode == Mode.DIRECTORY
                    ? Map.of("supervised.store.path", store.toString())
                    : Map.of(),
                network.prefix(node)));
      }
    }
    AppCluster.awaitBalanced(List.copyOf(running.values()));
  }

  private void inject(Fault fault, int node) throws InterruptedException {
    AppProcess process = requireNonNull(running.get(node));
    switch (fault) {
      case KILL -> process.kill();
      case RESTART -> {
        process.ask("leave");
        process.stop();
      }
      case PAUSE -> {
        Signal.STOP.send(process.pid());
        TimeUnit.NANOSECONDS.sleep(ISOLATION.toNanos());
        Signal.CONT.send(process.pid());
      }
      case PARTITION -> {
        running.keySet().stream().filter(other -> other != node).forEach(other -> {
          network.cut(new Link(node, other));
          network.cut(new Link(other, node));
        });
        TimeUnit.NANOSECONDS.sleep(ISOLATION.toNanos());
        network.mendAll();
      }
    }
    if (fault == Fault.KILL || fault == Fault.RESTART) {
      running.remove(node);
    }
  }

  @Override
  public void close() {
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
