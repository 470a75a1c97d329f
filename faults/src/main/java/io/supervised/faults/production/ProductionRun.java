package io.supervised.faults.production;

import io.supervised.faults.CommandLine;
import io.supervised.faults.ExitCode;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.production.CallRecord.Audit;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the recommended production set-up under faults. Exits with 1 if an acknowledged call is lost, or any call is applied twice. */
public final class ProductionRun {

  private static final String HELP = """
      Runs the recommended set-up on PostgreSQL under load and faults, then kills all nodes and audits the database.
        --minutes=20     after which no further fault begins
        --seed=1         of the faults and the calls
        --nodes=3        at the start; the run adds and removes one
        --kinds=kill,freeze,database_restart,lagging_copy,kill_and_lagging_copy,scale_out,scale_in
        --port=17800     of the nodes, which use the addresses 127.0.0.2 and up
        --database-port=17432
        --results=target/production
      System properties supervised.* apply to all nodes, and app.jvm adds JVM options.""";

  private static final int HEAP_MEGABYTES = 256;
  private static final int ADDRESSES = 250;
  private static final int CALLS_BETWEEN_FAULTS = 300;
  private static final int READS_AT_ONCE = 100;

  /** Twice the time within which each node detects a loss of commits. */
  private static final Duration DETECTION = Duration.ofSeconds(4);

  private enum Fault {
    KILL,
    FREEZE,
    DATABASE_RESTART,
    LAGGING_COPY,
    KILL_AND_LAGGING_COPY,
    SCALE_OUT,
    SCALE_IN
  }

  private final DatabaseProcess database;
  private final AppCluster processes;
  private final Random random;
  private final CallRecord record;
  private final List<LoadedNode> nodes = new ArrayList<>();
  private final long begun = System.nanoTime();
  private int started;

  private ProductionRun(DatabaseProcess database, AppCluster processes, int seed) {
    this.database = database;
    this.processes = processes;
    this.random = new Random(seed);
    this.record = new CallRecord(seed);
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ExitCode.endWith(() -> run(arguments).passed(), HELP);
  }

  private static Audit run(String... arguments) throws IOException, InterruptedException {
    CommandLine line = new CommandLine(
        arguments, Set.of("minutes", "seed", "nodes", "kinds", "port", "database-port", "results"));
    Duration length = Duration.ofMinutes(line.number("minutes", 20, 0));
    int size = line.number("nodes", 3, 3);
    List<Fault> kinds = kinds(line);
    int port = line.number("port", 17_800, 1024);
    Path folder = Files.createTempDirectory(
        Files.createDirectories(Path.of(line.text("results", "target/production"))), "run-");
    System.out.println("Logs: " + folder.toAbsolutePath());
    try (DatabaseProcess database = DatabaseProcess.postgresql(
            line.number("database-port", 17_432, 1024), folder.resolve("postgresql.log"));
        AppCluster processes = new AppCluster(
            folder, HEAP_MEGABYTES, settings(database, port), Order.class, OrderCommands.class)) {
      return new ProductionRun(database, processes, line.number("seed", 1, 0))
          .run(size, kinds, length);
    }
  }

  private static List<Fault> kinds(CommandLine line) {
    String names = line.text("kinds", "").toUpperCase(Locale.ROOT);
    List<Fault> kinds = names.isEmpty()
        ? List.of(Fault.values())
        : Stream.of(names.split(",", -1)).map(Fault::valueOf).toList();
    if (Collections.frequency(kinds, Fault.SCALE_OUT)
        != Collections.frequency(kinds, Fault.SCALE_IN)) {
      throw new IllegalArgumentException("--kinds must have scale_out as often as scale_in");
    }
    return kinds;
  }

  /** Database discovery implies partitioned state and the tie-breaker, and the secret implies TLS. */
  private static Map<String, String> settings(DatabaseProcess database, int port) {
    return Map.of(
        AppNode.JDBC_URL,
        database.url(),
        "supervised.cluster.name",
        "shop-production",
        "supervised.transport.port",
        String.valueOf(port),
        "supervised.transport.secret",
        UUID.randomUUID().toString(),
        "supervised.transport.data-source",
        AppNode.DISCOVERY_DATA_SOURCE,
        "supervised.store.data-source",
        AppNode.DATA_SOURCE,
        AppNode.GRID_RETENTION,
        "PT1M", // more than twice the lag of a copy
        "supervised.node.start-timeout",
        "5m");
  }

  private Audit run(int size, List<Fault> kinds, Duration length)
      throws IOException, InterruptedException {
    for (int node = 0; node < size; node++) {
      start().startLoad(record);
    }
    recover();
    long end = System.nanoTime() + length.toNanos();
    List<Fault> round = new ArrayList<>();
    while (System.nanoTime() - end < 0) {
      if (round.isEmpty()) {
        round.addAll(kinds);
        Collections.shuffle(round, random);
      }
      inject(round.remove(0));
      recover();
      report(nodes.get(0).ask("node.archived") + " orders are in the database alone");
    }
    // A change of members also reconciles the table, so only this last switch depends on the repair
    // alone.
    inject(Fault.LAGGING_COPY);
    report("KILL_ALL");
    LoadedNode.kill(nodes);
    nodes.clear();
    for (int node = 0; node < size; node++) {
      start();
    }
    awaitMembers();
    Audit audit = record.audit(readOrders());
    report((audit.passed() ? "PASSED " : "FAILED ") + audit);
    return audit;
  }

  private void inject(Fault fault) throws IOException, InterruptedException {
    LoadedNode victim = nodes.get(random.nextInt(nodes.size()));
    report(fault + " with the nodes " + nodes);
    switch (fault) {
      case KILL -> {
        kill(victim);
        start().startLoad(record);
      }
      case FREEZE -> victim.freeze(Duration.ofMillis(random.nextInt(1_000, 15_000)));
      case DATABASE_RESTART -> {
        database.stop(random.nextBoolean());
        TimeUnit.MILLISECONDS.sleep(random.nextInt(10_000));
        database.startAgain();
      }
      case LAGGING_COPY -> {
        copyAndLag();
        Instant switched = Instant.now();
        database.switchToCopy();
        awaitCalls();
        TimeUnit.NANOSECONDS.sleep(DETECTION.toNanos());
        await("the repair is reported", () -> Boolean.valueOf(victim.ask("repaired " + switched)));
      }
      case KILL_AND_LAGGING_COPY -> {
        copyAndLag();
        kill(victim);
        TimeUnit.MILLISECONDS.sleep(random.nextInt(3_000));
        database.switchToCopy();
        start().startLoad(record);
      }
      case SCALE_OUT -> start().startLoad(record);
      case SCALE_IN -> {
        nodes.remove(victim);
        victim.stop();
      }
    }
  }

  private void copyAndLag() throws IOException, InterruptedException {
    database.copy();
    awaitCalls();
    TimeUnit.MILLISECONDS.sleep(random.nextInt(5_000));
  }

  private void kill(LoadedNode victim) {
    nodes.remove(victim);
    LoadedNode.kill(List.of(victim));
  }

  /** Each process has a new name and address, as a pod does. */
  private LoadedNode start() throws IOException {
    String address = "127.0.0." + (2 + started % ADDRESSES);
    started++;
    LoadedNode node = new LoadedNode(
        processes.start("n" + started, Map.of("supervised.transport.bind-address", address)));
    nodes.add(node);
    return node;
  }

  private void recover() {
    awaitMembers();
    awaitCalls();
  }

  private void awaitMembers() {
    for (LoadedNode node : nodes) {
      await(
          "balanced members on " + node,
          () -> Integer.parseInt(node.ask("node.balanced")) == nodes.size());
    }
  }

  private void awaitCalls() {
    int target = record.acknowledged() + CALLS_BETWEEN_FAULTS;
    await("calls are acknowledged", () -> record.acknowledged() >= target);
  }

  private void await(String what, Callable<Boolean> condition) {
    AppCluster.await(what, () -> {
      nodes.forEach(LoadedNode::checkHealthy);
      return condition.call();
    });
  }

  private Map<Integer, List<Integer>> readOrders() throws InterruptedException {
    Map<Integer, List<Integer>> applied = new HashMap<>();
    List<Integer> orders = record.orders();
    for (int from = 0; from < orders.size(); from += READS_AT_ONCE) {
      List<Integer> some = orders.subList(from, Math.min(orders.size(), from + READS_AT_ONCE));
      String[] replies = nodes
          .get(0)
          .ask(some.stream().map(String::valueOf).collect(Collectors.joining(" ", "read ", "")))
          .split(" ", -1);
      for (int i = 0; i < some.size(); i++) {
        applied.put(
            some.get(i),
            Stream.of(replies[i].split(",", -1))
                .filter(id -> !id.isEmpty())
                .map(Integer::valueOf)
                .toList());
      }
    }
    return applied;
  }

  private void report(String event) {
    System.out.printf(
        "%5d s %s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun), record, event);
  }
}
