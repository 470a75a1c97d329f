package io.supervised.faults.jobs;

import io.supervised.faults.CommandLine;
import io.supervised.faults.ExitCode;
import io.supervised.faults.Folders;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.job.Batch;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fills one queue on three nodes with ended and waiting jobs. Exits with 1 if it then has less than half its throughput, if a failover of
 * its owner takes more than 5 s beyond the lease, or if the cancellation of a batch takes more than 5 s.
 */
public final class BacklogMeasurement {

  private static final String HELP = """
      --jobs=1000000      that have ended, and as many that wait
      --store=postgresql  in the production set-up, or directories
      --batch=100000      jobs of a batch; 0 for none
      --warm-up=120       seconds; its jobs count among the ended ones
      --seconds=30        of each measurement of the throughput
      --lease=3000        milliseconds
      --heap=256          of each node, in MB
      --port=27440        of the data grid; the database has the ninth after it
      --results=target/backlog
      System properties supervised.* apply to all nodes, and app.jvm adds JVM options.""";

  private static final int NODES = 3;
  private static final double LIMIT_SECONDS = 5;
  private static final Duration BETWEEN_REFILLS = Duration.ofMillis(50);
  private static final double SECONDS_BETWEEN_LINES = 10;

  /** Keeps the workers of an empty queue busy between two refills. */
  private static final int SUPPLY = 5_000;

  private final long begun = System.nanoTime();
  private final List<AppProcess> nodes = new ArrayList<>();
  private final int jobs;
  private final boolean inDatabase;
  private final int batch;
  private final int warmUp;
  private final int seconds;
  private final int lease;
  private final int heap;
  private final int port;
  private final Path folder;
  private long requested;
  private boolean passed = true;

  /** The single jobs of all nodes, at a time in seconds. */
  private record Progress(double time, long submitted, long started) {

    Progress since(Progress earlier) {
      return new Progress(
          time - earlier.time, submitted - earlier.submitted, started - earlier.started);
    }

    /** A job counts only with its submission, because a backlog lets the starts run ahead. */
    double rate() {
      return (double) Math.min(submitted, started) / time;
    }

    String rates() {
      return "%d submissions and %d starts per second"
          .formatted(Math.round((double) submitted / time), Math.round((double) started / time));
    }
  }

  private BacklogMeasurement(String[] arguments) throws IOException {
    CommandLine options = new CommandLine(
        arguments,
        Set.of("jobs", "store", "batch", "warm-up", "seconds", "lease", "heap", "port", "results"));
    jobs = options.number("jobs", 1_000_000, SUPPLY);
    inDatabase = options.choice("store", "postgresql", "directories").equals("postgresql");
    batch = options.number("batch", Batch.MAX_SIZE, 0);
    warmUp = options.number("warm-up", 120, 0);
    seconds = options.number("seconds", 30, 1);
    lease = options.number("lease", 3_000, 500);
    heap = options.number("heap", 256, 64);
    port = options.number("port", 27_440, 1024);
    folder = Files.createTempDirectory(
            Files.createDirectories(Path.of(options.text("results", "target/backlog"))), "run")
        .toAbsolutePath();
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ExitCode.endWith(() -> new BacklogMeasurement(arguments).run(), HELP);
  }

  private boolean run() throws IOException, InterruptedException {
    print("logs in " + folder);
    try (DatabaseProcess database = inDatabase
            ? DatabaseProcess.postgresql(port + 9, folder.resolve("postgresql.log"))
            : null;
        AppCluster cluster = new AppCluster(
            folder, heap, settings(database), Jobs.class, Export.class, ExportCommands.class)) {
      cluster.keepJvmDefaults();
      for (int node = 1; node <= NODES; node++) {
        nodes.add(cluster.start(
            "n" + node,
            inDatabase
                ? Map.of("supervised.transport.bind-address", "127.0.0." + node)
                : Map.of(
                    "supervised.store.path", folder.resolve("stores/n" + node).toString())));
      }
      AppCluster.awaitBalanced(nodes);
      measure();
    } finally {
      Folders.remove(folder.resolve("stores"));
    }
    print(passed ? "PASSED" : "FAILED");
    return passed;
  }

  private Map<String, String> settings(@Nullable DatabaseProcess database) {
    Map<String, String> settings = new HashMap<>(Map.of(
        "supervised.cluster.name",
        "backlog",
        "supervised.transport.port",
        Integer.toString(port),
        "supervised.lease.duration",
        lease + "ms"));
    if (database != null) {
      settings.put(AppNode.JDBC_URL, database.url());
      settings.put("supervised.data-source", AppNode.DATA_SOURCE);
      settings.put("supervised.transport.secret", UUID.randomUUID().toString());
    }
    return settings;
  }

  private void measure() throws InterruptedException {
    var _ = sustain("warm-up", SUPPLY, warmUp);
    Progress empty = sustain("empty queue", SUPPLY, seconds);
    print(String.format(
        Locale.ROOT, "empty queue: %.0f jobs per second (%s)", empty.rate(), empty.rates()));
    if (batch > 0) {
      var _ = load("draining", _ -> 0, now -> now.started() >= requested);
      measureBatches(empty.rate());
    }

    long ended = load("ended jobs", started -> started + SUPPLY, now -> now.started() >= jobs)
        .started();
    askFirst("pause");
    long all = Math.max(ended, sum("starts")) + jobs;
    var _ = load("waiting jobs", _ -> all, now -> now.submitted() >= all);
    printSize();

    askFirst("resume");
    Progress full = sustain("full queue", jobs, seconds);
    judge(
        full.rate() >= empty.rate() / 2,
        String.format(
            Locale.ROOT,
            "full queue: %.0f jobs per second (%s), %.2f of the empty queue",
            full.rate(),
            full.rates(),
            full.rate() / empty.rate()));
    printSize();
    print("requests that failed and were repeated, by node: " + askAll("failures"));
    measureFailover();
  }

  private void measureBatches(double singleRate) throws InterruptedException {
    String[] run = askFirst("batch", batch).split(" ", -1);
    double rate = batch * 1e9 / (double) Long.parseLong(run[0]);
    judge(
        Integer.parseInt(run[1]) == batch,
        String.format(
            Locale.ROOT,
            "batch of %d: %.0f jobs per second, %.2f of single jobs; %s succeeded",
            batch,
            rate,
            rate / singleRate,
            run[1]));
    String[] cancellation = askFirst("cancel", batch).split(" ", -1);
    double taken = (double) Long.parseLong(cancellation[0]) / 1e9;
    judge(
        taken <= LIMIT_SECONDS,
        String.format(
            Locale.ROOT,
            "batch of %d: %.2f s from cancel to whenDone; %s cancelled",
            batch,
            taken,
            cancellation[1]));
  }

  /** The jobs that were granted ahead still start after the kill, so the start that counts is the one after the longest gap. */
  private void measureFailover() throws InterruptedException {
    String name = askFirst("owner");
    AppProcess owner =
        nodes.stream().filter(node -> node.name().equals(name)).findAny().orElseThrow();
    nodes.remove(owner);
    awaitStarts();
    var _ = askAll("gap");
    long killed = System.currentTimeMillis();
    owner.kill();
    askFirst("count", JobStatus.WAITING); // only the next owner can answer
    awaitStarts();
    double taken = (double) (Collections.min(askAll("gap")) - killed) / 1e3;
    judge(
        taken <= lease / 1e3 + LIMIT_SECONDS,
        String.format(
            Locale.ROOT,
            "failover: %.2f s from kill -9 of %s to the next start, with a lease of %.1f s",
            taken,
            name,
            lease / 1e3));
    printSize();
  }

  /** Submits further jobs, because a small backlog may have run out, and waits for a start on each node. */
  private void awaitStarts() throws InterruptedException {
    List<Long> before = askAll("starts");
    requested += NODES * SUPPLY;
    var _ = askAll("submit-up-to", requested / NODES);
    for (int number = 0; number < nodes.size(); number++) {
      AppProcess node = nodes.get(number);
      long starts = before.get(number);
      AppCluster.await(
          "a start on " + node.name(), () -> Long.parseLong(node.ask("starts")) > starts);
    }
  }

  /** Replaces the jobs that start for some seconds, and returns the progress in that time. */
  private Progress sustain(String phase, int waiting, int length) throws InterruptedException {
    Progress first = refill(started -> started + waiting);
    return load(phase, started -> started + waiting, now -> now.since(first).time() >= length)
        .since(first);
  }

  /** The target maps the number of starts to that of the submissions which are due. */
  private Progress load(String phase, LongUnaryOperator target, Predicate<Progress> done)
      throws InterruptedException {
    Progress now = refill(target);
    Progress printed = now;
    while (!done.test(now)) {
      Thread.sleep(BETWEEN_REFILLS);
      now = refill(target);
      if (now.since(printed).time() >= SECONDS_BETWEEN_LINES) {
        print("  %s: %d submitted, %d started; %s"
            .formatted(phase, now.submitted(), now.started(), now.since(printed).rates()));
        printed = now;
      }
    }
    return now;
  }

  /** Asks for no more than a supply at a time, so that requests that wait for a client do not fill the heap. */
  private Progress refill(LongUnaryOperator target) throws InterruptedException {
    long started = sum("starts");
    long submitted = sum("submit-up-to", requested / NODES);
    long due = Math.min(target.applyAsLong(started), submitted + 2 * SUPPLY);
    requested = Math.max(requested, Math.ceilDiv(due, NODES) * NODES);
    var _ = askAll("submit-up-to", requested / NODES);
    return new Progress(elapsed(), submitted, started);
  }

  private void printSize() throws InterruptedException {
    print("%s jobs wait and %s have succeeded; live heaps in MB: %s of %s, with the owner on %s"
        .formatted(
            askFirst("count", JobStatus.WAITING),
            askFirst("count", JobStatus.SUCCEEDED),
            askAll("node.heap").stream().map(bytes -> bytes >> 20).toList(),
            nodes.stream().map(AppProcess::name).toList(),
            askFirst("owner")));
  }

  private String askFirst(Object... words) throws InterruptedException {
    return nodes.getFirst().ask(words);
  }

  private List<Long> askAll(Object... words) throws InterruptedException {
    nodes.forEach(node -> node.send(words));
    List<Long> replies = new ArrayList<>();
    for (AppProcess node : nodes) {
      replies.add(Long.valueOf(node.reply()));
    }
    return replies;
  }

  private long sum(Object... words) throws InterruptedException {
    return askAll(words).stream().mapToLong(Long::longValue).sum();
  }

  private void judge(boolean met, String figure) {
    passed &= met;
    print(met ? figure : figure + ": MISSED");
  }

  private double elapsed() {
    return (double) (System.nanoTime() - begun) / 1e9;
  }

  private void print(String text) {
    System.out.printf(Locale.ROOT, "%7.1f s  %s%n", elapsed(), text);
  }
}
