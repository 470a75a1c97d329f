package io.supervised.job;

import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Start;
import io.supervised.job.Scripts.Task;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a submission does with an existing job, and with one that does not start in time. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      SubmissionOptionsTest.Indexing.class,
      SubmissionOptionsTest.Tiny.class,
      SubmissionOptionsTest.Editor.class,
      SubmissionOptionsTest.Desk.class
    },
    settings = "supervised.queue.tiny.retention=7d")
class SubmissionOptionsTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @JobQueue(backoff = "1h", maxBackoff = "1h")
  static class Indexing extends Scripted {}

  @JobQueue(capacity = 1)
  static class Tiny extends Scripted {}

  @SupervisedEntity
  static class Editor {
    @Inject
    Jobs jobs;

    @Keep
    int edits;

    void edit(Task task) {
      edits++;
      jobs.of(Indexing.class).replacing().after(MINUTE).submit("text", task);
    }

    SubmitOutcome ask(Task task) {
      return jobs.of(Indexing.class).trySubmit("asked", task);
    }
  }

  @ApplicationScoped
  static class Desk {
    @Inject
    Jobs jobs;

    @UnitOfWork
    void replace(Task task, boolean fails) {
      jobs.of(Indexing.class).replacing().after(MINUTE).submit("text", task);
      if (fails) {
        throw new IllegalStateException("refused");
      }
    }
  }

  private final Scripts scripts = new Scripts();
  private TestCluster cluster;
  private TestNode node;
  private WorkQueue<Task, String> queue;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    node = cluster.node(0);
    queue = node.get(Jobs.class).of(Indexing.class);
  }

  @AfterEach
  void endJobs() {
    scripts.openGate();
  }

  @Test
  void of_concurrent_submissions_exactly_one_creates_the_job() {
    Task task = scripts.returning("done");

    assertThat(IntStream.range(0, 20)
            .parallel()
            .mapToObj(_ -> queue.trySubmit("once", task))
            .sorted()
            .toList())
        .startsWith(SubmitOutcome.CREATED, SubmitOutcome.EXISTS)
        .endsWith(SubmitOutcome.EXISTS);
    assertThatThrownBy(() -> node.supervisor().entities(Editor.class).get("1").ask(task))
        .hasMessageContaining("SUPV08984");
  }

  @Test
  void replacements_debounce_a_job_and_run_it_again_after_its_end() {
    WorkQueue<Task, String> debounced = queue.replacing().after(MINUTE);
    assertThat(debounced.trySubmit("text", scripts.returning("first")))
        .isEqualTo(SubmitOutcome.CREATED);
    cluster.elapse(Duration.ofSeconds(40));
    assertThat(debounced.trySubmit("text", scripts.returning("second")))
        .isEqualTo(SubmitOutcome.REPLACED);
    queue.submit("text", scripts.returning("ignored"));
    cluster.elapse(Duration.ofSeconds(40));
    assertThat(scripts.starts).isEmpty();

    cluster.elapse(MINUTE);
    assertThat(resultOf(queue.job("text"))).isEqualTo("second");
    assertThat(resultOf(queue.replacing().submit("text", scripts.returning("third"))))
        .isEqualTo("third");
    assertThat(scripts.starts).map(Start::key).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void a_replacement_waits_for_the_running_attempt_and_ignores_its_result() {
    Job<String> job = queue.submit("text", scripts.blocking());
    scripts.awaitRunning(1);

    queue.replacing().submit("text", scripts.returning("newer"));
    assertThat(job.status()).isEqualTo(JobStatus.WAITING);
    scripts.openGate();

    assertThat(resultOf(job)).isEqualTo("newer");
    assertThat(scripts.interrupted).isEmpty();
    assertThat(scripts.mostAtOnce).hasValue(1);
  }

  @Test
  void entities_and_units_replace_a_job_if_they_commit() {
    Editor editor = node.supervisor().entities(Editor.class).get("1");
    editor.edit(scripts.returning("first"));
    editor.edit(scripts.returning("second"));
    cluster.awaitDeliveries();
    Task last = scripts.returning("third");
    node.get(Desk.class).replace(last, false);
    assertThatThrownBy(() -> node.get(Desk.class).replace(scripts.returning("undone"), true))
        .hasMessage("refused");
    cluster.awaitDeliveries();

    assertThat(queue.inputOf(queue.job("text"))).isEqualTo(last);
    cluster.elapse(MINUTE.multipliedBy(2));
    assertThat(resultOf(queue.job("text"))).isEqualTo("third");
    assertThat(scripts.starts).hasSize(1);
    assertThatThrownBy(() -> queue.inputOf(queue.job("text"))).hasMessageContaining("SUPV08988");
  }

  @Test
  void an_id_is_reused_only_after_the_end_and_within_the_capacity() {
    WorkQueue<Task, String> tiny = node.get(Jobs.class).of(Tiny.class).reusingIds();
    Job<String> job = tiny.submit("sync", scripts.blocking());
    scripts.awaitRunning(1);
    assertThat(tiny.trySubmit("sync", scripts.returning("early"))).isEqualTo(SubmitOutcome.EXISTS);
    scripts.openGate();
    assertThat(resultOf(job)).isEqualTo("sync");

    Job<String> filler = tiny.after(MINUTE).submit(scripts.returning("filler"));
    assertThat(tiny.trySubmit("sync", scripts.returning("late"))).isEqualTo(SubmitOutcome.FULL);
    assertThatThrownBy(() -> tiny.submit("sync", scripts.returning("late")))
        .isInstanceOf(OverloadedException.class);
    filler.cancel();

    assertThat(resultOf(tiny.submit("sync", scripts.returning("again")))).isEqualTo("again");
    assertThatThrownBy(() -> tiny.batch("all")).hasMessageContaining("SUPV08986");
  }

  @Test
  void a_job_is_moved_in_both_directions() {
    Job<String> job = queue.after(MINUTE).submit(scripts.returning("done"));

    job.startAt(Instant.now().plus(Duration.ofDays(1)));
    cluster.elapse(Duration.ofHours(1));
    assertThat(job.status()).isEqualTo(JobStatus.SCHEDULED);

    job.startAt(Instant.now());
    assertThat(resultOf(job)).isEqualTo("done");
    job.startAt(Instant.now());
    assertThat(job.status()).isEqualTo(JobStatus.SUCCEEDED);
  }

  @Test
  void only_a_job_that_has_not_started_in_time_expires() {
    WorkQueue<Task, String> urgent = queue.expiringAfter(MINUTE);
    Job<String> retried = urgent.submit(scripts.task(job -> {
      if (job.attempt() == 1) {
        throw new IOException("busy");
      }
      return "second";
    }));
    cluster.awaitEmptyQueue("indexing");
    queue.pause();
    Job<String> late = urgent.submit(scripts.returning("late"));
    Batch<Task, String> batch = urgent.batch("late").submit(List.of(scripts.returning("late")));
    Job<String> scheduled = urgent.after(Duration.ofHours(2)).submit(scripts.returning("due"));

    cluster.elapse(Duration.ofHours(2).plusSeconds(10));
    queue.resume();
    cluster.awaitEmptyQueue("indexing");

    assertThat(late.status()).isEqualTo(JobStatus.CANCELLED);
    assertThatThrownBy(() -> resultOf(late)).hasMessageContaining("SUPV08943");
    assertThat(batch.progress().cancelled()).isOne();
    assertThat(scheduled.status()).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(retried.status()).isEqualTo(JobStatus.SUCCEEDED);
    late.retry();
    assertThat(resultOf(late)).isEqualTo("late");
    assertThatThrownBy(() -> queue.expiringAfter(Duration.ZERO)).hasMessageContaining("SUPV08987");
  }

  @Test
  void each_queue_has_its_own_retention() {
    Job<String> usual = queue.submit(scripts.returning("done"));
    Job<String> kept = node.get(Jobs.class).of(Tiny.class).submit(scripts.returning("done"));
    assertThat(resultOf(usual)).isEqualTo(resultOf(kept));

    cluster.advanceTime(Duration.ofDays(6));
    assertThat(usual.info()).isEmpty();
    assertThat(kept.info()).isPresent();
    cluster.advanceTime(Duration.ofDays(2));
    assertThat(kept.info()).isEmpty();
  }
}
