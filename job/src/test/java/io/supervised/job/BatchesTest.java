package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.SupervisedEntity;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Task;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.workflow.Retry;
import io.supervised.workflow.Signal;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowFailure;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.WorkflowStatus;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Jobs.class, Workflows.class, BatchesTest.Resize.class, BatchesTest.Album.class})
class BatchesTest {

  @JobQueue(concurrency = 2, maxAttempts = 1)
  static class Resize extends Scripted {}

  @SupervisedEntity
  public static class Album extends Workflow<List<Task>, List<String>> {
    static final Signal<Boolean> DONE = new Signal<>("done", Boolean.class);

    @Inject
    Jobs jobs;

    @Override
    protected List<String> run(Steps steps, List<Task> photos) {
      String id = steps.call("submit", key -> {
        jobs.of(Resize.class).batch(key).submit(photos).whenEnded(steps.callback(DONE, key));
        return key;
      });
      steps.onFailure(
          () -> steps.run("cancel", key -> jobs.of(Resize.class).batch(id).cancel()));
      if (steps.await("wait", DONE, Duration.ofHours(1)).isEmpty()) {
        throw new WorkflowFailure("The photos took too long");
      }
      return steps.call(
          "collect", Retry.NEVER, key -> jobs.of(Resize.class).batch(id).results());
    }
  }

  private final Scripts scripts = new Scripts();
  private TestCluster cluster;
  private WorkQueue<Task, String> queue;
  private WorkflowRun<List<Task>, List<String>> album;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    queue = cluster.node(0).get(Jobs.class).of(Resize.class);
    album = cluster.node(0).get(Workflows.class).of(Album.class, "holiday");
  }

  @AfterEach
  void release() {
    scripts.openGate();
  }

  @Test
  void a_batch_counts_its_jobs_also_after_a_retry() {
    AtomicBoolean broken = new AtomicBoolean(true);
    List<Task> inputs = List.of(scripts.returning("a"), scripts.task(job -> {
      if (broken.get()) {
        throw new IOException("broken");
      }
      return "b";
    }));
    Batch<Task, String> batch = queue.batch("x#1").submit(inputs).submit(inputs);
    assertThat(awaited(batch.whenDone(SOON))).isEqualTo(new BatchProgress(2, 1, 1, 0));
    assertThatThrownBy(batch::results).isInstanceOf(JobFailure.class);
    assertThatThrownBy(() -> batch.submit(inputs.subList(0, 1)))
        .hasMessageStartingWith("SUPV08912");

    broken.set(false);
    batch.job(1).retry();
    cluster.elapse(Duration.ofSeconds(1));
    assertThat(batch.progress()).isEqualTo(new BatchProgress(2, 2, 0, 0));
    assertThat(batch.results()).containsExactly("a", "b");
    assertThat(queue.batch("empty").submit(List.of()).progress().isDone()).isTrue();
    assertThatThrownBy(queue.batch("unknown")::cancel).hasMessageStartingWith("SUPV08908");
  }

  @Test
  void the_results_of_a_batch_last_as_long_as_the_batch() {
    Batch<Task, String> batch = queue.batch("slow");
    AtomicBoolean broken = new AtomicBoolean(true);
    batch.submit(List.of(scripts.returning("a"), scripts.task(job -> {
      if (broken.getAndSet(false)) {
        throw new JobFailure("broken");
      }
      return "b";
    })));
    assertThat(awaited(batch.whenDone(SOON)).failed()).isOne();

    cluster.elapse(Duration.ofDays(4));
    batch.submit(List.of(scripts.returning("x"), scripts.returning("y"))).job(1).retry();
    cluster.elapse(Duration.ofHours(23));
    assertThat(batch.results()).containsExactly("a", "b");

    cluster.elapse(Duration.ofDays(4));
    assertThat(queue.count(JobStatus.SUCCEEDED)).isZero();
    assertThatThrownBy(batch::progress).hasMessageStartingWith("SUPV08908");
  }

  @Test
  void a_new_batch_adopts_no_job_of_an_expired_one_with_its_id() {
    Batch<Task, String> batch = queue.batch("nightly");
    awaited(batch.submit(List.of(scripts.returning("old"))).whenDone(SOON));
    cluster.elapse(Duration.ofHours(23));
    assertThat(batch.job(0).status()).isEqualTo(JobStatus.SUCCEEDED);
    cluster.elapse(Duration.ofHours(1));

    awaited(batch.submit(List.of(scripts.returning("new"))).whenDone(SOON));

    assertThat(batch.results()).containsExactly("new");
  }

  @Test
  void a_cancellation_reaches_running_waiting_and_missing_jobs() {
    var _ = cluster
        .node(0)
        .get(Gateways.class)
        .of("resize")
        .ask(new Request.Open(Subject.batch("torn"), 3, JobQueue.UNLIMITED));
    Batch<Task, String> torn = queue.batch("torn");
    Batch<Task, String> batch =
        queue.batch("many").submit(Collections.nCopies(450, scripts.blocking()));
    scripts.awaitRunning(2);

    batch.cancel();
    torn.cancel();

    assertThat(awaited(batch.whenDone(SOON)).cancelled()).isEqualTo(450);
    assertThat(awaited(torn.whenDone(SOON)).cancelled()).isEqualTo(3);
    scripts.awaitRunning(0);
  }

  @Test
  void a_workflow_fans_out_and_collects() {
    album.start(List.of(scripts.returning("a"), scripts.returning("b"), scripts.returning("c")));

    assertThat(awaited(album.result(SOON))).containsExactly("a", "b", "c");
  }

  @Test
  void a_workflow_fails_without_delay_if_one_of_its_jobs_has_failed() {
    album.start(List.of(scripts.returning("a"), scripts.task(job -> {
      throw new JobFailure("no photo");
    })));

    assertThatThrownBy(() -> awaited(album.result(SOON))).hasMessageContaining("no photo");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_cancellation_or_timeout_of_a_workflow_cancels_its_jobs(boolean cancels) {
    queue.pause();
    album.start(List.of(scripts.returning("a"), scripts.returning("b")));
    cluster.elapse(Duration.ofMinutes(1));
    assertThat(queue.count(JobStatus.WAITING)).isEqualTo(2);

    if (cancels) {
      album.cancel();
    }
    cluster.elapse(Duration.ofMinutes(cancels ? 1 : 60));

    assertThat(album.history().orElseThrow().status())
        .isEqualTo(cancels ? WorkflowStatus.CANCELLED : WorkflowStatus.FAILED);
    assertThat(queue.count(JobStatus.CANCELLED)).isEqualTo(2);
  }
}
