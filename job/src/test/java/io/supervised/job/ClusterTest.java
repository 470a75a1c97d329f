package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.NotExecutedException;
import io.supervised.engine.testing.LogCapture;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Start;
import io.supervised.job.Scripts.Task;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of queues, and their jobs while nodes come and go. */
@Tag("nodes")
@Tag("proves:job-limits")
@SupervisedCluster(
    discovery = false,
    beans = {
      Jobs.class,
      ClusterTest.Limited.class,
      ClusterTest.PerNode.class,
      ClusterTest.Tenants.class,
      ClusterTest.Metered.class,
      ClusterTest.Render.class,
      ClusterTest.Labelled.class
    },
    settings = {
      "supervised.node.labels=disk",
      "supervised.bean.supervised-job-worker.shutdown-timeout=200ms"
    })
class ClusterTest {

  @JobQueue(concurrency = 4, maxAttempts = 1)
  static class Limited extends Scripted {}

  @JobQueue(perNode = 2)
  static class PerNode extends Scripted {}

  @JobQueue(concurrency = 6, perKey = 2)
  static class Tenants extends Scripted {}

  @JobQueue(rate = "5/1m")
  static class Metered extends Scripted {}

  @JobQueue(requiredLabels = {"disk", "gpu"})
  static class Render extends Scripted {}

  @JobQueue(requiredLabels = "disk")
  static class Labelled extends Scripted {}

  private final LogCapture log = new LogCapture();
  private final Scripts scripts = new Scripts();
  private TestCluster cluster;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
  }

  @AfterEach
  void release() {
    scripts.openGate();
    log.close();
  }

  private WorkQueue<Task, String> queue(Class<? extends Scripted> handler) {
    return cluster.nodes().get(0).get(Jobs.class).of(handler);
  }

  private Batch<Task, String> submitBlocking(
      WorkQueue<Task, String> queue, String batch, int jobs) {
    return queue.batch(batch).submit(Collections.nCopies(jobs, scripts.blocking()));
  }

  private TestNode nodeOf(Start start) {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(start.node()))
        .findAny()
        .orElseThrow();
  }

  @Test
  void the_limit_holds_in_the_cluster_for_a_backlog_beyond_the_window() {
    Batch<Task, String> batch = submitBlocking(queue(Limited.class), "all", 700);
    scripts.awaitRunning(4);
    scripts.openGate();

    assertThat(awaited(batch.whenDone(SOON.multipliedBy(3))))
        .isEqualTo(new BatchProgress(700, 700, 0, 0));
    assertThat(scripts.started()).hasSize(700).doesNotHaveDuplicates();
    assertThat(scripts.mostAtOnce).hasValue(4);
  }

  @Test
  void a_new_node_helps_at_once_and_a_drained_one_takes_nothing() {
    submitBlocking(queue(PerNode.class), "all", 10);
    scripts.awaitRunning(6);
    TestNode joined = cluster.start();
    scripts.awaitRunning(8);
    assertThat(scripts.starts)
        .filteredOn(start -> start.node().equals(joined.name()))
        .hasSize(2);

    awaited(joined.supervisor().drain());
    scripts.openGate();
    cluster.elapse(Duration.ofSeconds(1));
    scripts.starts.clear();
    awaited(submitBlocking(queue(PerNode.class), "more", 20).whenDone(SOON));
    assertThat(scripts.starts).hasSize(20).map(Start::node).doesNotContain(joined.name());
  }

  @Test
  void idle_workers_do_not_wait_for_their_next_report() {
    queue(PerNode.class).pause();
    queue(PerNode.class).batch("all").submit(Collections.nCopies(10, scripts.returning("")));
    cluster.elapse(Duration.ofSeconds(1));

    queue(PerNode.class).resume();
    cluster.elapse(Duration.ofSeconds(1));

    assertThat(scripts.starts).hasSize(10);
  }

  /** The worker of a node that leaves stops before the dispatcher learns of the departure. */
  @Test
  void a_worker_that_has_stopped_causes_no_warning() {
    queue(PerNode.class).resume();
    cluster.elapse(Duration.ofSeconds(1));
    TestNode dispatcher = cluster.nodeOf("supervised-queue/perNode");
    Child<JobWorker> stopped =
        JobWorker.on(dispatcher.supervisor(), cluster.another(dispatcher).name());
    assertThat(dispatcher.supervisor().terminateChild(stopped.name())).isTrue();

    submitBlocking(queue(PerNode.class), "all", 10);
    scripts.awaitRunning(4);
    // It fails after the dispatcher's call, which has the same deadline.
    assertThatThrownBy(() -> stopped.run(worker -> worker.nudge("perNode")))
        .isInstanceOf(NotExecutedException.class);

    assertThat(log.with("SUPV00187")).isEmpty();
  }

  @Test
  @Tag("gate")
  void the_backlog_of_one_key_does_not_starve_another() {
    submitBlocking(queue(Tenants.class).forKey("large"), "large", 50);
    scripts.awaitRunning(2);

    assertThat(resultOf(
            queue(Tenants.class).forKey("small").submit("one", scripts.returning("served"))))
        .isEqualTo("served");
    assertThat(scripts.started()).hasSize(3);
  }

  @Test
  void the_rate_holds_through_a_failover_of_the_dispatcher() {
    queue(Metered.class).batch("all").submit(Collections.nCopies(12, scripts.returning("")));
    cluster.elapse(Duration.ofSeconds(1));
    assertThat(scripts.starts).hasSize(5);

    cluster
        .nodeOf("supervised-queue/metered")
        .supervisor()
        .restartChild("supervised-queue/metered");
    cluster.elapse(Duration.ofSeconds(20));
    assertThat(scripts.starts).hasSize(5);
    cluster.elapse(Duration.ofSeconds(60));
    assertThat(scripts.starts).hasSize(10);
    cluster.elapse(Duration.ofSeconds(60));
    assertThat(scripts.starts).hasSize(12);
  }

  @Test
  void only_a_node_with_all_labels_runs_a_job() {
    Job<String> unmatched = queue(Render.class).submit("1", scripts.returning(""));
    Job<String> matched = queue(Labelled.class).submit("1", scripts.returning(""));
    cluster.elapse(Duration.ofMinutes(1));

    assertThat(List.of(unmatched.status(), matched.status()))
        .containsExactly(JobStatus.WAITING, JobStatus.SUCCEEDED);
  }

  @Test
  void any_node_sees_the_progress_and_can_cancel() {
    queue(Limited.class).submit("long", scripts.task(job -> {
      job.progress(40);
      scripts.gate.acquire();
      return "";
    }));
    scripts.awaitRunning(1);
    TestNode worker = nodeOf(scripts.starts.get(0));
    Job<String> job = cluster.another(worker).get(Jobs.class).of(Limited.class).job("long");

    await().atMost(SOON).until(() -> job.info().orElseThrow().percent().equals(OptionalInt.of(40)));
    assertThat(job.info().orElseThrow().node()).contains(worker.name());
    job.cancel();
    await().atMost(SOON).until(() -> scripts.interrupted.contains("long"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "stop", "cutOff"})
  void the_jobs_of_a_lost_node_run_again_without_using_an_attempt(String end) {
    submitBlocking(queue(Limited.class), "first", 4);
    scripts.awaitRunning(4);
    // The jobs of one batch have no order, so a waiting one could precede the lost one.
    submitBlocking(queue(Limited.class), "later", 4);
    Start lost = scripts.starts.get(0);
    TestNode victim = nodeOf(lost);
    WorkQueue<Task, String> survivor = cluster.another(victim).get(Jobs.class).of(Limited.class);

    switch (end) {
      case "kill" -> victim.kill();
      case "stop" -> victim.stop();
      default -> victim.cutOff();
    }
    await().atMost(SOON).until(() -> Collections.frequency(scripts.started(), lost.job()) == 2);
    scripts.openGate();

    assertThat(awaited(survivor.batch("first").whenDone(SOON)).succeeded()).isEqualTo(4);
    assertThat(awaited(survivor.batch("later").whenDone(SOON)).succeeded()).isEqualTo(4);
    assertThat(scripts.starts)
        .filteredOn(start -> start.job().equals(lost.job()))
        .map(Start::key)
        .containsOnly(lost.key());
    assertThat(scripts.starts).map(Start::attempt).containsOnly(1);
    if (!end.equals("kill")) { // the threads of a killed node of the kit run on
      assertThat(scripts.mostAtOnce).hasValue(4);
    }
  }
}
