package io.supervised.faults.large;

import com.zaxxer.hikari.HikariDataSource;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.faults.CommandLine;
import io.supervised.faults.ExitCode;
import io.supervised.faults.Folders;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/** Measures three nodes with a very large store. Exits with 1 if a result is wrong or misses its limit. */
public final class LargeStoreRun {

  private static final String HELP = """
      --store=postgresql|directories
      --children=1000000  passivated children, each with a pending reminder
      --bytes=1000        size of a state
      --seconds=40        for how long 200 reminders a second are due, in PostgreSQL
      --heap=256          megabytes for each node
      --port=27400        the first of ten ports
      --results=target/large
      """;

  private static final String CLUSTER = "large";
  private static final int NODES = 3;
  private static final int FEW = 10_000;
  private static final int SAMPLES = 500;
  private static final int DUE_PER_SECOND = 200;
  private static final double MAX_RATIO = 1.5;
  private static final double MAX_DIRECTORY_SECONDS = 120;
  private static final long MAX_LATE_MILLIS = 1_000;

  private final CommandLine options;
  private final boolean database;
  private final int children;
  private final int port;
  private final Path folder;
  private final List<AppProcess> nodes = new ArrayList<>();
  private Function<String, Map<String, String>> storeOf = this::directoryOf;
  private boolean passed = true;

  private LargeStoreRun(String[] arguments) throws IOException {
    options = new CommandLine(
        arguments, Set.of("store", "children", "bytes", "seconds", "heap", "port", "results"));
    database = options.choice("store", "postgresql", "directories").equals("postgresql");
    children = options.number("children", 1_000_000, FEW);
    port = options.number("port", 27_400, 1024);
    folder = Files.createTempDirectory(
            Files.createDirectories(Path.of(options.text("results", "target/large"))), "run-")
        .toAbsolutePath();
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ExitCode.endWith(() -> new LargeStoreRun(arguments).run(), HELP);
  }

  private boolean run() throws IOException, InterruptedException {
    System.out.println("Logs: " + folder);
    Map<String, String> settings = Map.of(
        "supervised.cluster.name", CLUSTER,
        "supervised.segments", String.valueOf(Seeder.SEGMENTS),
        "supervised.transport.port", String.valueOf(port),
        "supervised.transport.port-range", String.valueOf(NODES + 1));
    try (AppCluster cluster = new AppCluster(
        folder, options.number("heap", 256, 64), settings, Parcel.class, ParcelCommands.class)) {
      cluster.keepJvmDefaults();
      AppProcess template = cluster.start("template", directoryOf("template"));
      template.ask("send", Seeder.TEMPLATE, options.number("bytes", 1_000, 9));
      AppCluster.await("the passivation", () -> template.ask("count").equals("1"));
      template.stop();
      Seeder seeder = new Seeder(directory("template"));
      if (database) {
        inPostgres(cluster, seeder);
      } else {
        inDirectories(cluster, seeder);
      }
    } finally {
      Folders.remove(folder.resolve("stores"));
    }
    System.out.println(passed ? "PASSED" : "FAILED");
    return passed;
  }

  private Map<String, String> directoryOf(String node) {
    return Map.of(
        "supervised.store.path", folder.resolve("stores").resolve(node).toString());
  }

  private Store directory(String node) {
    return Store.in(
        folder.resolve("stores").resolve(node), CLUSTER, Seeder.SEGMENTS, false, Clock.systemUTC());
  }

  private void inDirectories(AppCluster cluster, Seeder seeder)
      throws IOException, InterruptedException {
    for (int node = 1; node <= NODES; node++) {
      // nodes do not stop at the same moment, so their journals differ
      int stored = children - (NODES - node) * children / 1_000;
      seeder.seed(
          directory("n" + node), "n" + node, 0, stored, number -> Seeder.FAR_DUE_MILLIS + number);
    }
    check("restart in seconds", start(cluster, NODES), MAX_DIRECTORY_SECONDS);
    verify(children);
    AppCluster.stop(nodes);
  }

  private record Result(double restart, double added, double wakeMillis) {}

  private void inPostgres(AppCluster cluster, Seeder seeder)
      throws IOException, InterruptedException {
    try (DatabaseProcess server =
            DatabaseProcess.postgresql(port + 9, folder.resolve("postgresql.log"));
        HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(server.url());
      storeOf = node -> Map.of(
          AppNode.JDBC_URL,
          server.url(),
          "supervised.store.data-source",
          AppNode.DATA_SOURCE,
          "supervised.store.on-failure",
          "refuse");
      List<Result> results = new ArrayList<>();
      int seeded = 0;
      for (int size : List.of(0, FEW, children)) {
        seed(seeder, pool, seeded, size, number -> Seeder.FAR_DUE_MILLIS + number);
        seeded = size;
        results.add(
            new Result(start(cluster, NODES), start(cluster, 1), size == 0 ? 0 : verify(size)));
        System.out.println(size + " children: " + results.get(results.size() - 1));
        awaitPassivated(size); // or the next restart would also restore the active children
        AppCluster.stop(nodes);
        nodes.clear();
      }
      Result large = results.get(2);
      check(
          "restart, against an empty table", large.restart() / results.get(0).restart(), MAX_RATIO);
      check(
          "added node, against an empty table", large.added() / results.get(0).added(), MAX_RATIO);
      check("wake-up, against " + FEW, large.wakeMillis() / results.get(1).wakeMillis(), MAX_RATIO);

      int due = DUE_PER_SECOND * options.number("seconds", 40, 2);
      long firstDue = System.currentTimeMillis() + 25_000 + (long) (1_500 * large.restart());
      store(
          seeder,
          pool,
          children,
          children + due,
          number -> firstDue + 1_000L * (number - children) / DUE_PER_SECOND);
      start(cluster, NODES);
      verify(children + due); // also warms the nodes up
      remindersAcrossFailover(firstDue, due);
      nodes.forEach(AppProcess::kill);
    }
  }

  /** Also vacuums the table, as the server would have done in the time that an application needs for so many children. */
  private static void seed(
      Seeder seeder, HikariDataSource pool, int from, int to, IntToLongFunction due)
      throws IOException {
    store(seeder, pool, from, to, due);
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("VACUUM ANALYZE supervised_entry");
      statement.execute("CHECKPOINT");
    } catch (SQLException failed) {
      throw new IOException(failed);
    }
  }

  private static void store(
      Seeder seeder, HikariDataSource pool, int from, int to, IntToLongFunction due) {
    long started = System.nanoTime();
    Store store = DatabaseStore.in(() -> pool, CLUSTER, Seeder.SEGMENTS, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, Duration.ofMinutes(1)));
    seeder.seed(store, "seeder", from, to, due);
    System.out.printf(
        Locale.ROOT, "seeded %d children in %.0f s%n", to - from, secondsSince(started));
  }

  /** Returns the seconds until each of the new nodes has answered a call. */
  private double start(AppCluster cluster, int count) throws IOException, InterruptedException {
    long started = System.nanoTime();
    List<AppProcess> added = new ArrayList<>();
    while (added.size() < count) {
      String name = "n" + (nodes.size() + added.size() + 1);
      added.add(cluster.start(name, storeOf.apply(name)));
    }
    nodes.addAll(added);
    for (AppProcess node : added) {
      node.ask("wake", Seeder.TEMPLATE);
    }
    double seconds = secondsSince(started);
    System.out.println("CPU seconds of the new nodes: "
        + added.stream().map(node -> node.cpu().toSeconds()).toList());
    AppCluster.awaitBalanced(nodes);
    return seconds;
  }

  private void awaitPassivated(int size) throws InterruptedException {
    String expected = String.valueOf(size + 1); // and the parcel that a start calls
    AppCluster.await("a count of " + expected, () -> nodes.get(0).ask("count").equals(expected));
  }

  /** Checks the count and sampled labels, and returns the median duration of a wake-up in milliseconds. */
  private double verify(int size) throws InterruptedException {
    AppProcess node = nodes.get(0);
    awaitPassivated(size);
    Map<Integer, Long> micros = new HashMap<>();
    Random random = new Random(size);
    int wrong = 0;
    while (micros.size() < SAMPLES) {
      int number = random.nextInt(size);
      String[] reply = node.ask("wake", number).split(" ", -1);
      micros.putIfAbsent(number, Long.parseLong(reply[0]));
      wrong += reply[1].equals(Seeder.label(number, 0)) ? 0 : 1;
    }
    check("wrong labels among " + size + " children", wrong, 0);
    System.out.println(node.name() + ": " + (node.heapBytes() >> 20) + " MB of live heap");
    return micros.values().stream().sorted().toList().get(SAMPLES / 2) / 1e3;
  }

  private void remindersAcrossFailover(long firstDue, int due) throws InterruptedException {
    long millis = 1_000L * due / DUE_PER_SECOND;
    check(
        "seconds by which the start overran the first reminder",
        (System.currentTimeMillis() - firstDue) / 1e3,
        0);
    TimeUnit.MILLISECONDS.sleep(firstDue + millis / 2 - System.currentTimeMillis());
    nodes.remove(NODES - 1).kill();
    // a call would activate a child whose reminder was missed, so the last one must be well overdue
    TimeUnit.MILLISECONDS.sleep(
        firstDue + millis + 5 * MAX_LATE_MILLIS - System.currentTimeMillis());
    List<String> firings =
        List.of(nodes.get(0).ask("firings", children, children + due).split(",", -1));
    List<Long> late = firings.stream()
        .filter(each -> each.matches("-?\\d+"))
        .map(Long::valueOf)
        .sorted()
        .toList();
    check("reminders that did not fire exactly once", due - late.size(), 0);
    if (!late.isEmpty()) {
      System.out.println("lateness in ms (least, median, p90, most): "
          + Stream.of(0, 50, 90, 100)
              .map(percent -> late.get((late.size() - 1) * percent / 100))
              .toList());
      check(
          "p99 lateness in ms",
          late.get((late.size() - 1) * 99 / 100).doubleValue(),
          MAX_LATE_MILLIS);
    }
  }

  private void check(String what, double value, double limit) {
    passed &= value <= limit;
    System.out.printf(
        Locale.ROOT,
        "%s %s: %.2f (limit %.1f)%n",
        value <= limit ? "ok" : "MISSED",
        what,
        value,
        limit);
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
