package io.supervised.comparison.row;

import io.supervised.comparison.Cluster;
import io.supervised.comparison.JobLog;
import io.supervised.comparison.Product;
import io.supervised.comparison.Waiting;
import io.supervised.comparison.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A job queue on three nodes with PostgreSQL: jobs per second, and for plain jobs also the delay of a start and the recovery from a
 * kill -9.
 */
public record QueuedJobs(String name, Workload.Work work, String database) implements Row {

  public static final int NODES = 3;

  /** The threads of each node that run jobs. */
  public static final int WORKERS = 10;

  /** For each node, so that all stay below the 100 that PostgreSQL allows by default. */
  public static final int PEER_CONNECTIONS = 30;

  private static final int SUBMITTERS = Integer.getInteger("submitters", 128);
  private static final boolean KILL = Boolean.parseBoolean(System.getProperty("kill", "true"));

  /** Lasts ten refills at 10,000 jobs per second. */
  private static final int BACKLOG = Integer.getInteger("backlog", 5_000);

  private static final int WARM_UP_SECONDS = Integer.getInteger("job-warm-up", 20);
  private static final int SECONDS = Integer.getInteger("job-seconds", 10);
  private static final int SAMPLES = Integer.getInteger("samples", 40);
  private static final int POLLED_SAMPLES = Integer.getInteger("polled-samples", 10);
  private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("patience", 60));

  private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(100);
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(50);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

  /**
   * The threads of each node that submit. Each waits for its commit, so the default allows 10,000 jobs per second at 38 ms for each. A
   * transaction holds a connection, and some of those must remain for the queue.
   */
  public static int submitters(Workload.Work work) {
    return work == Workload.Work.TRANSACTIONAL_JOB
        ? Math.min(SUBMITTERS, PEER_CONNECTIONS - WORKERS)
        : SUBMITTERS;
  }

  @Override
  public List<Product> products() {
    if (work != Workload.Work.JOB) {
      return List.of(Product.SUPERVISED, Product.TUNED_DB_SCHEDULER);
    }
    return List.of(
        Product.SUPERVISED,
        Product.DB_SCHEDULER,
        Product.TUNED_DB_SCHEDULER,
        Product.JOBRUNR,
        Product.TUNED_JOBRUNR);
  }

  @Override
  public void measure(Product product, Figures figures) throws Exception {
    // db-scheduler has no keys, so its plain rate is the measure.
    boolean plain = work == Workload.Work.KEYED_JOB && !product.isSupervised();
    Workload workload = new Workload(
        plain ? Workload.Work.JOB : work, true, database, Workload.Setup.PARTITIONED_TLS);
    WorkloadCalls.createSchema(workload);
    try (Cluster cluster = new Cluster(product, NODES, workload)) {
      measureThroughput(cluster, figures);
      if (work == Workload.Work.JOB) {
        drain(cluster);
        measureStarts(cluster, figures);
      }
    }
  }

  private void measureStarts(Cluster cluster, Figures figures) throws Exception {
    int samples = submitSamples(cluster);
    if (KILL) {
      cluster.first().ask("submit-endless"); // it needs no poll of its own here
    }
    reportDelays(cluster, samples, figures);
    if (KILL) {
      measureRecovery(cluster, figures);
    }
  }

  private void measureThroughput(Cluster cluster, Figures figures) throws Exception {
    await("a job on each node", () -> {
      var _ = refill(cluster);
      return !cluster.numbers("empty-jobs").contains(0L);
    });
    var _ = load(cluster, "Warm-up", WARM_UP_SECONDS);
    figures.add(name() + ", empty jobs/s", load(cluster, "Measured", SECONDS));
  }

  private static void drain(Cluster cluster) throws Exception {
    long all = refill(cluster).started() + BACKLOG;
    await(all + " empty jobs", () -> {
      var _ = submitUpTo(cluster, all); // reports a failed submission
      return cluster.sum("empty-jobs") >= all;
    });
  }

  private record Progress(long started, long waiting) {}

  /** Replaces the jobs that have started, because a peer that finds no job sleeps until its next poll. */
  private static Progress refill(Cluster cluster) throws IOException {
    long started = cluster.sum("empty-jobs");
    long submitted = submitUpTo(cluster, started + BACKLOG);
    return new Progress(started, Math.max(0, submitted - started));
  }

  /** Gives each node an equal share, and returns how many submissions are confirmed. */
  private static long submitUpTo(Cluster cluster, long total) throws IOException {
    long confirmed = 0;
    for (int node = 0; node < NODES; node++) {
      confirmed += cluster.node(node).number("submit-up-to " + (total + node) / NODES);
    }
    return confirmed;
  }

  /** Returns the jobs per second. The printed line shows whether that still rose, and whether the queue ran empty. */
  private static double load(Cluster cluster, String phase, int seconds) throws Exception {
    Progress first = refill(cluster);
    long begun = System.nanoTime();
    Progress last = first;
    long fewestWaiting = first.waiting();
    List<Long> eachSecond = new ArrayList<>();
    for (int second = 1; second <= seconds; second++) {
      long before = last.started();
      while (System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(second)) {
        TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
        last = refill(cluster);
        fewestWaiting = Math.min(fewestWaiting, last.waiting());
      }
      eachSecond.add(last.started() - before);
    }
    double rate = (last.started() - first.started()) * 1e9 / (double) (System.nanoTime() - begun);
    System.err.println(
        phase + ", per second: " + eachSecond + "; fewest waiting: " + fewestWaiting);
    return rate;
  }

  /**
   * Spreads the samples of a polling product over one interval, and returns their number. If each waited for the one before, it
   * would follow a poll, and always take a whole interval.
   */
  private static int submitSamples(Cluster cluster) throws Exception {
    Duration interval = Duration.parse(cluster.first().ask("polling-interval"));
    int samples = interval.isZero() ? SAMPLES : POLLED_SAMPLES;
    Duration pause = interval.isZero() ? BETWEEN_SAMPLES : interval.dividedBy(samples);
    TimeUnit.NANOSECONDS.sleep(pause.toNanos() / 2);
    for (int sample = 0; sample < samples; sample++) {
      cluster.first().ask("submit-timed");
      TimeUnit.NANOSECONDS.sleep(
          sample < samples - 1 ? pause.toNanos() : BETWEEN_SAMPLES.toNanos());
    }
    return samples;
  }

  private void reportDelays(Cluster cluster, int samples, Figures figures) throws Exception {
    await(samples + " timed jobs", () -> delays(cluster).size() >= samples);
    List<Long> micros = delays(cluster);
    String figure = name() + ", from submission to start, ";
    double median = (micros.get((micros.size() - 1) / 2) + micros.get(micros.size() / 2)) / 2.0;
    figures.add(figure + "median ms", median / 1e3);
    figures.add(figure + "longest ms", Collections.max(micros) / 1e3);
  }

  private static List<Long> delays(Cluster cluster) throws IOException {
    List<Long> micros = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      Arrays.stream(cluster.node(node).ask("job-delays").split(" ", -1))
          .filter(text -> !text.isEmpty())
          .forEach(text -> micros.add(Long.valueOf(text)));
    }
    Collections.sort(micros);
    return micros;
  }

  private void measureRecovery(Cluster cluster, Figures figures) throws Exception {
    await("the endless job", () -> endlessStart(cluster) > 0);
    List<Long> starts = cluster.numbers("endless-start");
    long killed = JobLog.now();
    cluster.kill(starts.indexOf(Collections.max(starts)));
    String figure = name() + ", from kill -9 to the next start, s";
    try {
      Waiting.until(
          "the next start", PATIENCE, BETWEEN_QUESTIONS, () -> endlessStart(cluster) > killed);
      figures.add(figure, (endlessStart(cluster) - killed) / 1e6);
    } catch (TimeoutException notYet) {
      figures.addMoreThan(figure, (double) PATIENCE.toSeconds());
    }
  }

  private static long endlessStart(Cluster cluster) throws IOException {
    return Collections.max(cluster.numbers("endless-start"));
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    Waiting.until(what, LONGEST_WAIT, BETWEEN_QUESTIONS, condition);
  }
}
