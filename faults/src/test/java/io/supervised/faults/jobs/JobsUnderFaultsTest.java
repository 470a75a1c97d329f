package io.supervised.faults.jobs;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.Folders;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.faults.jobs.AttemptLog.Attempt;
import io.supervised.faults.jobs.AttemptLog.Ending;
import io.supervised.faults.network.Abilities;
import io.supervised.faults.network.Link;
import io.supervised.faults.network.Namespaces;
import io.supervised.job.Jobs;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code -Djobs} jobs on processes in the production set-up: PostgreSQL, partitioned state and TLS. Each fault meets a new wave, while
 * each node runs long jobs, and short ones are submitted and run.
 */
@Tag("soak")
class JobsUnderFaultsTest {

  private static final int JOBS = Integer.getInteger("jobs", 10_000);
  private static final int WAVES = 9;
  private static final int NODES = 3;
  private static final int NEW_NODE = NODES + 1;

  /** No partition cuts a node off from it. */
  private static final int DATABASE_HOST = NEW_NODE + 1;

  private static final int LONG_JOBS_PER_NODE = 4;
  private static final Path LOGS = Path.of("target", "jobs").toAbsolutePath();

  /** Returns once the fault is over. */
  private interface Fault {
    void strike(int node) throws Exception;
  }

  private final AttemptLog log = new AttemptLog(LOGS);
  private final NavigableMap<Integer, AppProcess> nodes = new TreeMap<>();

  /** That of each job, as it was read before the next fault. */
  private final List<String> outcomes = new ArrayList<>();

  private Namespaces network;
  private AppCluster cluster;
  private int waves;

  @Test
  void each_job_has_one_result_and_the_limit_holds() throws Exception {
    assumeTrue(Abilities.ofThisMachine().namespaces(), "this machine has no network namespaces");
    assertThat(JOBS).as("-Djobs").isGreaterThanOrEqualTo(WAVES * Chore.LIMIT * 4);
    Folders.clear(LOGS);
    try (Namespaces namespaces = Namespaces.open(DATABASE_HOST);
        DatabaseProcess database = DatabaseProcess.postgresql(
            namespaces.address(DATABASE_HOST),
            namespaces.prefix(DATABASE_HOST),
            TestPorts.draw(),
            LOGS.resolve("database.log"));
        AppCluster processes = new AppCluster(
            LOGS,
            256,
            settings(database),
            Jobs.class,
            Chore.class,
            Gate.class,
            ChoreCommands.class)) {
      network = namespaces;
      cluster = processes;
      for (int node = 1; node <= NODES; node++) {
        start(node);
      }
      awaitBalanced();

      wave("no fault", NEW_NODE, node -> {});
      wave("kill -9 of the owner's node", owner(), this::kill);
      wave("partition of the owner's node", owner(), this::partition);
      wave("partition of another node", owner() % NODES + 1, this::partition);
      wave("join", NEW_NODE, this::start);
      for (int node = 1; node <= NEW_NODE; node++) {
        wave("restart of " + nameOf(node), node, this::restart);
      }
      audit();
    }
  }

  private static Map<String, String> settings(DatabaseProcess database) {
    return Map.ofEntries(
        Map.entry(AppNode.JDBC_URL, database.url()),
        Map.entry(Chore.FOLDER, LOGS.toString()),
        Map.entry("supervised.data-source", AppNode.DATA_SOURCE),
        Map.entry("supervised.cluster.name", "jobs"),
        Map.entry("supervised.transport.secret", "only-for-this-test-in-its-namespaces"));
  }

  /** All permits are in use before the fault, which also shows that no earlier one has leaked any. */
  private void wave(String name, int victim, Fault fault) throws Exception {
    long begun = System.nanoTime();
    int first = outcomes.size();
    int end = ++waves * JOBS / WAVES;
    int middle = (first + end) / 2;
    AppProcess client = nodes.get(victim == 1 ? 2 : 1);
    fillAllPermits(client, first, middle);

    client.ask("submit", middle, end);
    askAll("open", LONG_JOBS_PER_NODE);
    fault.strike(victim);
    awaitBalanced();

    askAll("open", 0);
    client.ask("await-submissions");
    outcomes.addAll(outcomesOn(client, first, end));
    System.out.printf("%s: %d jobs in %d ms%n", name, end - first, millisSince(begun));
  }

  private void fillAllPermits(AppProcess client, int first, int end) throws InterruptedException {
    askAll("close");
    client.ask("submit", first, end);
    client.ask("await-submissions");
    int share = Chore.LIMIT / nodes.size();
    for (AppProcess node : nodes.values()) {
      AppCluster.await(share + " running jobs on " + node.name(), () -> {
        askAll(
            "release", share); // the first worker to report can have taken the shares of the others
        return Integer.parseInt(node.ask("held")) >= share;
      });
    }
  }

  // ---- faults

  private void start(int node) throws IOException {
    nodes.put(
        node,
        cluster.start(
            nameOf(node),
            Map.of("supervised.transport.bind-address", network.address(node)),
            network.prefix(node)));
  }

  private void kill(int node) throws IOException {
    long time = System.nanoTime();
    nodes.get(node).kill();
    log.killed(nameOf(node), time);
    awaitTakeover(node, time);
    start(node);
  }

  private void partition(int node) {
    long time = System.nanoTime();
    for (int other : nodes.keySet()) {
      if (other != node) {
        network.cut(new Link(node, other));
        network.cut(new Link(other, node));
      }
    }
    awaitTakeover(node, time);
    network.mendAll();
  }

  private void restart(int node) throws IOException {
    long time = System.nanoTime();
    nodes.get(node).stop();
    awaitTakeover(node, time);
    start(node);
  }

  /** Waits until other nodes have begun the long jobs that a node had at the time of its fault. */
  private void awaitTakeover(int node, long time) {
    String name = nameOf(node);
    AppCluster.await("the takeover of the jobs of " + name, () -> {
      List<Attempt> attempts = log.read();
      List<Integer> unfinished = attempts.stream()
          .filter(each -> each.node().equals(name) && each.ending() != Ending.RETURNED)
          .filter(each -> each.start() < time && each.end() >= time)
          .map(Attempt::job)
          .toList();
      assertThat(unfinished)
          .as("the long jobs of " + name)
          .hasSizeGreaterThanOrEqualTo(LONG_JOBS_PER_NODE);
      return attempts.stream()
          .filter(each -> !each.node().equals(name) && each.start() > time)
          .map(Attempt::job)
          .toList()
          .containsAll(unfinished);
    });
  }

  // ---- the audit

  private void audit() throws InterruptedException, IOException {
    List<String> atTheEnd = outcomesOn(nodes.get(NEW_NODE), 0, JOBS);
    fillAllPermits(nodes.get(NEW_NODE), JOBS, JOBS + Chore.LIMIT);
    askAll("open", 0);
    assertThat(outcomesOn(nodes.get(NEW_NODE), JOBS, JOBS + Chore.LIMIT))
        .allMatch(outcome -> outcome.startsWith("SUCCEEDED/0/"));

    List<Attempt> attempts = log.read();
    Map<Integer, List<Attempt>> byJob = attempts.stream().collect(groupingBy(Attempt::job));
    List<Attempt> peak = AttemptLog.peakOf(attempts);
    System.out.printf(
        "%d jobs, %d attempts %s; %d jobs ran again; at most %d at once, with a limit of %d%n",
        byJob.size(),
        attempts.size(),
        attempts.stream().collect(groupingBy(Attempt::ending, TreeMap::new, counting())),
        byJob.values().stream().filter(each -> each.size() > 1).count(),
        peak.size(),
        Chore.LIMIT);

    assertThat(attempts.stream().filter(each -> each.ending() == Ending.NONE))
        .as("attempts without an end")
        .isEmpty();
    assertThat(peak).as("the most attempts at once").hasSize(Chore.LIMIT);
    for (int job = 0; job < JOBS; job++) {
      assertThat(atTheEnd.get(job)).as("the outcome of job %d", job).isEqualTo(outcomes.get(job));
      audit(job, outcomes.get(job), byJob.getOrDefault(job, List.of()));
    }
  }

  private static void audit(int job, String outcome, List<Attempt> attempts) {
    String subject = "job " + job + " with " + attempts;
    assertThat(AttemptLog.peakOf(attempts)).as("attempts at once of " + subject).hasSize(1);
    Attempt last = attempts.get(attempts.size() - 1);
    assertThat(last.ending()).as(subject).isEqualTo(Ending.RETURNED);
    assertThat(outcome).as(subject).isEqualTo("SUCCEEDED/0/" + last.fence());
    assertThat(attempts).extracting(Attempt::number).as(subject).containsOnly(1);
    assertThat(attempts).extracting(Attempt::key).as(subject).containsOnly(last.key());
    assertThat(attempts).extracting(Attempt::fence).as(subject).isSorted().doesNotHaveDuplicates();
  }

  // ---- the nodes

  private static String nameOf(int node) {
    return "node-" + node;
  }

  private int owner() throws InterruptedException {
    return Integer.parseInt(nodes.get(1).ask("owner").replace("node-", ""));
  }

  private static List<String> outcomesOn(AppProcess node, int first, int end)
      throws InterruptedException {
    return List.of(node.ask("outcomes", first, end).split(" ", -1));
  }

  private void askAll(Object... words) throws InterruptedException {
    for (AppProcess node : nodes.values()) {
      node.ask(words);
    }
  }

  private void awaitBalanced() {
    AppCluster.awaitBalanced(List.copyOf(nodes.values()));
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
