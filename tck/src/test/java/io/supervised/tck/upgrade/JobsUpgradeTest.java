package io.supervised.tck.upgrade;

import static io.supervised.tck.upgrade.ErrandCommands.BOOK;
import static io.supervised.tck.upgrade.ErrandCommands.LINE;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.job.BatchEntity;
import io.supervised.job.JobEntity;
import io.supervised.job.JobWorker;
import io.supervised.job.Jobs;
import io.supervised.job.LocalQueues;
import io.supervised.job.QueueEntity;
import io.supervised.launcher.DatabaseKind;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes of the previous release leave jobs of each status in PostgreSQL, and those of the present build continue them. */
@Isolated("its nodes use CPU time for as long as other tests delay it")
@Tag("proves:rolling-upgrade")
@Tag("processes")
class JobsUpgradeTest {

  private static final int NODES = 3;
  private static final String MIGRATED = "SUPV08982";

  private record Attempt(String job, String node, String result) {
    String idempotencyKey() {
      return result.substring(0, result.indexOf('/'));
    }

    long fence() {
      return Long.parseLong(result.substring(result.indexOf('/') + 1));
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final List<AppProcess> running = new ArrayList<>();
  private DatabaseServer database;
  private AppCluster cluster;
  private int hosts;

  @BeforeEach
  void startDatabase() throws IOException {
    database = new DatabaseServer(DatabaseKind.POSTGRESQL);
    cluster = new AppCluster(
        folder,
        192,
        Map.of(
            AppNode.JDBC_URL,
            database.url(),
            Errands.FOLDER,
            folder.toString(),
            "supervised.data-source",
            AppNode.DATA_SOURCE,
            "supervised.cluster.name",
            "jobs-upgrade",
            "supervised.transport.insecure",
            "true",
            "supervised.transport.port",
            Integer.toString(TestPorts.draw()),
            "supervised.call.deadline",
            TestTimeouts.SOON.toString(),
            "supervised.lease.duration",
            TestTimeouts.LEASE.toString(),
            "supervised.node.start-timeout",
            TestTimeouts.START.toString(),
            "supervised.bean.supervised-job-worker.shutdown-timeout",
            "1s"),
        Jobs.class,
        // The previous release does not deploy its internal beans by itself.
        LocalQueues.class,
        JobEntity.class,
        BatchEntity.class,
        QueueEntity.class,
        JobWorker.class,
        Errands.Errand.class,
        Errands.Held.class,
        Errands.Clerk.class,
        Errands.Desk.class,
        ErrandCommands.class);
  }

  @AfterEach
  void end() {
    cluster.close();
    database.close();
  }

  @Test
  void jobs_keep_running_while_the_nodes_are_replaced() throws Exception {
    int backlog = 20;
    cluster.useClassPath(PreviousRelease.classPath());
    for (int node = 0; node < NODES; node++) {
      start("old-" + node, Map.of());
    }
    AppCluster.awaitBalanced(running);
    running.getFirst().ask("prepare", backlog);
    askAll("load");
    askAll("progress");

    cluster.useClassPath(System.getProperty("java.class.path"));
    for (int node = 0; node < NODES; node++) {
      AppProcess old = running.removeFirst();
      old.ask("unload");
      old.stop();
      askAll("progress");

      AppProcess next = start("new-" + node, Map.of());
      next.ask("load");
      next.ask("wait");
      AppCluster.awaitBalanced(running);
      askAll("progress");
      assertPreparedJobs(next, backlog);
    }
    askAll("unload");

    Map<String, String> results = finishAndAudit(backlog);
    for (AppProcess node : running) {
      assertThat(node.ask("waited")).isEqualTo(results.get(Errands.FIRST_IN_LINE) + " " + BOOK);
    }
  }

  @Test
  void no_job_is_lost_or_doubled_by_a_death_during_the_migration() throws Exception {
    int backlog = 300;
    cluster.useClassPath(PreviousRelease.classPath());
    AppProcess old = start("old-0", Map.of());
    old.ask("prepare", backlog);
    old.ask("load");
    old.ask("progress");
    old.ask("unload");
    running.removeFirst().stop();

    cluster.useClassPath(System.getProperty("java.class.path"));
    start("doomed", Map.of(Errands.DIES, "true"));
    AppProcess doomed = running.removeFirst();
    eventually(() -> assertThat(doomed.isAlive()).isFalse());
    assertThat(attempts()).extracting(Attempt::node).contains("doomed");
    assertThat(lines("doomed.log").filter(line -> line.contains(MIGRATED)))
        .as("the queues that were migrated before the death")
        .hasSizeLessThan(2);

    start("new-0", Map.of());
    start("new-1", Map.of());
    AppCluster.awaitBalanced(running);
    assertPreparedJobs(running.getLast(), backlog);
    finishAndAudit(backlog);
  }

  private void assertPreparedJobs(AppProcess node, int backlog) {
    eventually(() -> {
      assertThat(node.ask("statuses"))
          .isEqualTo("SUCCEEDED FAILED SCHEDULED RUNNING WAITING CANCELLED");
      assertThat(node.ask("held")).isEqualTo("CANCELLED=1 WAITING=" + backlog);
    });
  }

  /** Returns the result of each job. */
  private Map<String, String> finishAndAudit(int backlog) throws Exception {
    AppProcess node = running.getFirst();
    eventually(() -> assertThat(node.ask("former")).isEmpty());
    assertPreparedJobs(node, backlog);

    Map<String, String> seen = byFirstWord(lines("seen"));
    Files.createFile(folder.resolve(Errands.BLOCKS));
    node.ask("release");
    int errands = seen.size() + LINE + BOOK + 1;
    List<String> line = IntStream.range(0, LINE).mapToObj(at -> "line-" + at).toList();
    List<String> callbacks = Stream.of(seen.keySet(), line, List.of("book", "backlog"))
        .flatMap(ids -> ids.stream().filter(id -> !id.equals("succeeded")))
        .toList();
    eventually(() -> {
      assertThat(node.ask("errands")).isEqualTo("SCHEDULED=1 SUCCEEDED=" + errands);
      assertThat(node.ask("held")).isEqualTo("SUCCEEDED=" + (backlog + 1));
      assertThat(node.ask("heard").split(" ", -1)).containsExactlyInAnyOrderElementsOf(callbacks);
    });

    Map<String, String> results = byFirstWord(Stream.of(node.ask("results").split(",", -1)));
    assertThat(results).hasSize(errands + backlog + 1).containsAllEntriesOf(seen);
    Map<String, List<Attempt>> byJob = attempts().collect(groupingBy(Attempt::job));
    assertThat(byJob).containsOnlyKeys(results.keySet());
    byJob.forEach((job, attempts) -> {
      Attempt last = attempts.getLast();
      assertThat(results).containsEntry(job, last.result());
      assertThat(attempts).extracting(Attempt::idempotencyKey).containsOnly(last.idempotencyKey());
      assertThat(attempts).extracting(Attempt::fence).as(job).isSorted().doesNotHaveDuplicates();
    });
    assertThat(attempts().map(Attempt::job).filter(line::contains).distinct())
        .containsExactlyElementsOf(line);

    assertThat(node.ask("former")).isEmpty();
    for (AppProcess each : running) {
      assertThat(lines(each.name() + ".log")).noneMatch(entry -> entry.contains(" SEVERE "));
    }
    return results;
  }

  private AppProcess start(String name, Map<String, String> settings) throws IOException {
    Map<String, String> all = new HashMap<>(settings);
    all.put("supervised.transport.bind-address", "127.0.0." + ++hosts);
    // A unit waits for its job for up to half of the deadline, and holds its coordinator meanwhile.
    all.put("supervised.shutdown.drain-timeout", TestTimeouts.SOON.toString());
    running.add(cluster.start(name, all));
    return running.getLast();
  }

  private void askAll(String command) throws InterruptedException {
    running.forEach(node -> node.send(command));
    for (AppProcess node : running) {
      node.reply();
    }
  }

  private Stream<Attempt> attempts() throws IOException {
    return lines("attempts")
        .map(line -> line.split(" ", -1))
        .map(words -> new Attempt(words[0], words[1], words[2]));
  }

  private Stream<String> lines(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file)).stream();
  }

  private static Map<String, String> byFirstWord(Stream<String> pairs) {
    return pairs.map(pair -> pair.split(" ", -1)).collect(toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().pollInSameThread().atMost(TimeFactor.minutes(2)).untilAsserted(assertion);
  }
}
