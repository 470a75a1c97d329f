package io.supervised.faults.jobs;

import io.supervised.faults.CommandLine;
import io.supervised.faults.ExitCode;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds a backlog of jobs on three nodes with PostgreSQL and default settings. Exits with 1 if a submission then takes more than twice as
 * long as with an empty queue, or if urgent jobs do not pass the backlog.
 */
public final class BacklogMeasurement {

  private static final String HELP = """
      --jobs=200000    that wait; a tenth as many run before, as a warm-up
      --samples=1000   timed submissions, with the empty queue and with the backlog
      --work=2000      milliseconds for which each job of the backlog runs
      --heap=256       of each node, in MB
      --port=27440     of the data grid; the database has the ninth after it
      --results=target/backlog
      System properties supervised.* apply to all nodes, and app.jvm adds JVM options.""";

  private static final int NODES = 3;
  private static final int PORTION = 10_000;
  private static final int URGENT_JOBS = 9;
  private static final double MAX_RATIO = 2;

  /** Makes up for the jobs that start while the backlog is counted. */
  private static final int SURPLUS = 100;

  private final long begun = System.nanoTime();
  private final List<AppProcess> nodes = new ArrayList<>();
  private final int jobs;
  private final int samples;
  private final Duration work;
  private final int heap;
  private final int port;
  private final Path folder;

  private BacklogMeasurement(String[] arguments) throws IOException {
    CommandLine options =
        new CommandLine(arguments, Set.of("jobs", "samples", "work", "heap", "port", "results"));
    jobs = options.number("jobs", 200_000, 1_000);
    samples = options.number("samples", 1_000, NODES);
    work = Duration.ofMillis(options.number("work", 2_000, 1_000));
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
    try (DatabaseProcess database =
            DatabaseProcess.postgresql(port + 9, folder.resolve("postgresql.log"));
        AppCluster cluster = new AppCluster(
            folder, heap, settings(database), Jobs.class, Export.class, ExportCommands.class)) {
      cluster.keepJvmDefaults();
      for (int node = 1; node <= NODES; node++) {
        nodes.add(cluster.start(
            "n" + node, Map.of("supervised.transport.bind-address", "127.0.0." + node)));
      }
      AppCluster.awaitBalanced(nodes);
      return measure();
    }
  }

  private Map<String, String> settings(DatabaseProcess database) {
    return Map.ofEntries(
        Map.entry(AppNode.JDBC_URL, database.url()),
        Map.entry("supervised.data-source", AppNode.DATA_SOURCE),
        Map.entry("supervised.cluster.name", "backlog"),
        Map.entry("supervised.transport.port", Integer.toString(port)),
        Map.entry("supervised.transport.secret", UUID.randomUUID().toString()));
  }

  private boolean measure() throws InterruptedException {
    submit("warm-up", jobs / 10, Duration.ZERO);
    AppCluster.await(
        "an empty queue", () -> count(JobStatus.WAITING) + count(JobStatus.RUNNING) == 0);
    var _ = medianSubmission(Duration.ZERO); // warms up the path of a single client
    double empty = medianSubmission(Duration.ZERO);
    print(String.format(
        Locale.ROOT, "empty queue: a submission takes %.2f ms (median); %s", empty, heaps()));

    double rate = submit("backlog", jobs, work);
    for (long waiting = count(JobStatus.WAITING);
        waiting < jobs;
        waiting = count(JobStatus.WAITING)) {
      submit("replacements", jobs - waiting + SURPLUS, work);
    }
    print(String.format(
        Locale.ROOT,
        "%d jobs wait, submitted at %.0f per second by %d clients; %s",
        count(JobStatus.WAITING),
        rate,
        NODES * ExportCommands.CLIENTS,
        heaps()));

    boolean urgentJobsPass = timeUrgentJobs();
    double full = medianSubmission(work);
    print(String.format(
        Locale.ROOT,
        "backlog: a submission takes %.2f ms (median), %.2f times as long; %s",
        full,
        full / empty,
        heaps()));
    print("submissions that failed and were repeated, by node: " + askAll("failures"));
    boolean passed = urgentJobsPass && full <= MAX_RATIO * empty;
    print(passed ? "PASSED" : "FAILED");
    return passed;
  }

  /** Submits at least this many jobs through all nodes, and returns the number per second. */
  private double submit(String phase, long count, Duration length) throws InterruptedException {
    long first = System.nanoTime();
    long submitted = 0;
    while (submitted < count) {
      long share = (Math.min(PORTION, count - submitted) + NODES - 1) / NODES;
      long start = System.nanoTime();
      askAll("submit", share, length);
      submitted += share * NODES;
      print(String.format(
          Locale.ROOT,
          "%s: %d of %d, %.0f per second",
          phase,
          submitted,
          count,
          share * NODES / secondsSince(start)));
    }
    return submitted / secondsSince(first);
  }

  /** In milliseconds. The nodes take turns, so that there is one submission at a time. */
  private double medianSubmission(Duration length) throws InterruptedException {
    List<String> replies = new ArrayList<>();
    for (AppProcess node : nodes) {
      replies.add(node.ask("time", samples / NODES, length));
    }
    List<Double> times = sortedMillis(replies);
    return times.get(times.size() / 2);
  }

  /** Returns whether most of the backlog still waits after them. */
  private boolean timeUrgentJobs() throws InterruptedException {
    List<String> replies = new ArrayList<>();
    for (int job = 0; job < URGENT_JOBS; job++) {
      replies.add(nodes.get(job % NODES).ask("urgent"));
    }
    List<Double> times = sortedMillis(replies);
    long waiting = count(JobStatus.WAITING);
    print(String.format(
        Locale.ROOT,
        "an urgent job starts after %.0f ms (median of %d), at most %.0f ms, including its wait for one of"
            + " %d running jobs of %d ms; %d jobs still wait",
        times.get(URGENT_JOBS / 2),
        URGENT_JOBS,
        times.get(URGENT_JOBS - 1),
        Export.CONCURRENCY,
        work.toMillis(),
        waiting));
    return waiting > jobs / 2;
  }

  private static List<Double> sortedMillis(List<String> linesOfNanos) {
    return linesOfNanos.stream()
        .flatMap(line -> Stream.of(line.split(" ", -1)))
        .map(nanos -> Long.parseLong(nanos) / 1e6)
        .sorted()
        .toList();
  }

  private long count(JobStatus status) throws InterruptedException {
    return Long.parseLong(nodes.get(0).ask("count", status));
  }

  private String heaps() throws InterruptedException {
    return "live heaps in MB: "
        + askAll("node.heap").stream().map(bytes -> Long.parseLong(bytes) >> 20).toList();
  }

  private List<String> askAll(Object... words) throws InterruptedException {
    nodes.forEach(node -> node.send(words));
    List<String> replies = new ArrayList<>();
    for (AppProcess node : nodes) {
      replies.add(node.reply());
    }
    return replies;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private void print(String text) {
    System.out.printf(Locale.ROOT, "%7.1f s  %s%n", secondsSince(begun), text);
  }
}
