package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.resultOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.CallDeniedException;
import io.supervised.Callback;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.job.Scripts.Same;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Start;
import io.supervised.job.Scripts.Task;
import io.supervised.job.Scripts.Wide;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of a job on one node. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      JobsTest.Serial.class,
      JobsTest.Brief.class,
      JobsTest.Small.class,
      JobsTest.Hourly.class,
      JobsTest.Audit.class,
      JobsTest.Order.class,
      JobsTest.Checkout.class
    },
    settings = {
      "supervised.serialization.allow=io.supervised.job.Scripts$Same,io.supervised.job.Scripts$Wide",
      "supervised.queue.small.capacity=2"
    })
class JobsTest {

  @JobQueue(concurrency = 1, maxAttempts = 3, backoff = "1m")
  static class Serial extends Scripted {}

  @JobQueue(timeout = "50ms", maxAttempts = 1)
  static class Brief extends Scripted {}

  @JobQueue(rate = "1/1h")
  static class Hourly extends Scripted {}

  @JobQueue(capacity = 1) // the configuration raises it
  static class Small extends Scripted {}

  @JobQueue
  @RolesAllowed("auditor")
  static class Audit implements JobHandler<Void, String> {
    @Inject
    CallerIdentity caller;

    @Override
    public String run(Void none, JobContext job) {
      return caller.name().orElse("nobody");
    }
  }

  static class Undeclared extends Scripted {}

  record Shipped() {}

  @SupervisedEntity
  static class Order {
    @Inject
    ChildContext self;

    @Inject
    Entities<Order> orders;

    @Inject
    Jobs jobs;

    @Keep
    int shipments;

    void ship(Task task, boolean fails) {
      jobs.of(Serial.class)
          .submit(self.id(), task)
          .whenEnded(new Callback(orders.child(self.id()), new Shipped()));
      if (fails) {
        throw new IllegalStateException("refused");
      }
    }

    void cancel() {
      jobs.of(Serial.class).job(self.id()).cancel();
    }

    @Receive
    void on(Shipped shipped) {
      shipments++;
    }

    @ReadOnly
    int shipments() {
      return shipments;
    }
  }

  @ApplicationScoped
  static class Checkout {
    @Inject
    Jobs jobs;

    @UnitOfWork
    public void fill(Task task) {
      jobs.of(Small.class).submit("1", task);
      jobs.of(Small.class).submit("2", task);
    }

    @UnitOfWork
    public void buy(String id, Task task, boolean fails) {
      jobs.of(Serial.class).submit(id, task);
      jobs.of(Serial.class).batch(id).submit(List.of(task, task));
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
    queue = node.get(Jobs.class).of(Serial.class);
  }

  @AfterEach
  void release() {
    scripts.openGate();
  }

  @Test
  @Tag("gate")
  void a_job_runs_once_however_often_it_is_submitted() {
    Job<String> job = queue.submit("a/b: 1", scripts.returning("first"));
    queue.submit("a/b: 1", scripts.returning("second"));
    assertThat(resultOf(job)).isEqualTo("first");

    queue.submit("a/b: 1", scripts.returning("third"));
    cluster.elapse(Duration.ofMinutes(5));

    assertThat(scripts.started()).containsExactly("a/b: 1");
    assertThat(job.status()).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(resultOf(queue.submit("null", scripts.returning(null)))).isNull();
  }

  @Test
  void each_submission_without_an_id_creates_a_job() {
    Task task = scripts.returning("same");
    Job<String> first = queue.submit(task);
    Job<String> second = queue.submit(task);

    assertThat(resultOf(queue.job(second.id()))).isEqualTo("same");
    assertThat(scripts.started()).containsExactly(first.id(), second.id());
  }

  @Test
  void a_postponed_job_keeps_its_attempts_even_if_its_handler_catches_the_exception() {
    List<String> seen = new CopyOnWriteArrayList<>();
    Job<String> job = queue.submit(scripts.task(attempt -> {
      attempt.postpone(Duration.ZERO);
      try {
        attempt.postpone(Duration.ofHours(seen.size() < 4 ? 1 : 0));
      } catch (RuntimeException swallowed) {
        seen.add(attempt.attempt() + " " + attempt.isActive());
        return "discarded";
      }
      return "attempt " + attempt.attempt();
    }));

    cluster.elapse(Duration.ofMinutes(210));
    assertThat(seen).hasSize(4).containsOnly("1 false");
    assertThat(job.info().orElseThrow())
        .returns(JobStatus.SCHEDULED, JobInfo::status)
        .returns(Optional.empty(), JobInfo::failure);
    cluster.elapse(Duration.ofHours(1));

    assertThat(resultOf(job)).isEqualTo("attempt 1");
  }

  @Test
  void a_postponement_after_the_time_limit_does_not_save_the_attempt() {
    Job<String> job = node.get(Jobs.class).of(Brief.class).submit(scripts.task(attempt -> {
      try {
        new CountDownLatch(1).await();
      } finally {
        attempt.postpone(Duration.ofHours(1));
      }
      return "unreachable";
    }));

    assertThatThrownBy(() -> resultOf(job)).hasMessageContaining("SUPV08920");
  }

  @Test
  void a_handler_knows_its_last_attempt() {
    Job<String> job = queue.submit(scripts.task(attempt -> {
      if (!attempt.isLastAttempt()) {
        throw new IOException("down");
      }
      throw new JobFailure("given up in attempt " + attempt.attempt(), new IOException("down"));
    }));

    cluster.elapse(Duration.ofMinutes(5));

    assertThat(job.info().orElseThrow().failure().orElseThrow())
        .startsWith("given up in attempt 3")
        .endsWith("java.io.IOException: down");
  }

  @Test
  void a_failing_job_backs_off_with_one_key_and_can_be_retried_after_its_last_attempt() {
    AtomicBoolean down = new AtomicBoolean(true);
    Job<String> job = queue.submit("1", scripts.task(attempt -> {
      if (down.get()) {
        throw new IOException("down");
      }
      return "up";
    }));

    cluster.elapse(Duration.ofSeconds(179));
    assertThat(job.status()).isEqualTo(JobStatus.SCHEDULED);
    assertThat(scripts.starts).hasSize(2);
    cluster.elapse(Duration.ofSeconds(30));
    assertThat(job.info().orElseThrow().failure()).contains("java.io.IOException: down");
    assertThatThrownBy(() -> resultOf(job))
        .hasCauseInstanceOf(JobFailure.class)
        .hasMessageContaining("SUPV08909");

    down.set(false);
    job.retry();
    assertThat(resultOf(job)).isEqualTo("up");
    assertThat(scripts.starts).map(Start::attempt).containsExactly(1, 2, 3, 1);
    assertThat(scripts.starts)
        .map(Start::key)
        .containsOnly(scripts.starts.get(0).key());
    assertThat(scripts.starts).map(Start::fence).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void a_permanent_failure_too_large_a_result_and_a_time_limit_end_a_job() {
    Job<String> refused = queue.submit("refused", scripts.task(job -> {
      throw new CompletionException(new JobFailure("no such address"));
    }));
    Job<String> large = queue.submit("large", scripts.returning("x".repeat(600_000)));
    Job<String> slow = node.get(Jobs.class).of(Brief.class).submit("slow", scripts.blocking());

    assertThatThrownBy(() -> resultOf(refused)).hasMessageEndingWith("no such address");
    assertThatThrownBy(() -> resultOf(large)).hasMessageContaining("SUPV08906");
    assertThatThrownBy(() -> resultOf(slow)).hasMessageContaining("SUPV08920");
    assertThat(scripts.started()).containsExactlyInAnyOrder("refused", "large", "slow");
    assertThat(queue.jobs(JobStatus.FAILED).map(Job::id)).containsExactly("large", "refused");
  }

  @Test
  void jobs_start_by_priority_and_time_and_not_while_the_queue_is_paused() {
    queue.pause();
    queue.withPriority(JobPriority.LOW).submit("low", scripts.returning(""));
    queue
        .after(Duration.ofHours(1))
        .withPriority(JobPriority.URGENT)
        .submit("later", scripts.returning(""));
    queue.submit("first", scripts.returning(""));
    queue.submit("second", scripts.returning(""));
    queue.withPriority(JobPriority.URGENT).submit("urgent", scripts.returning(""));
    cluster.elapse(Duration.ofMinutes(30));
    assertThat(scripts.started()).isEmpty();

    queue.resume();
    cluster.elapse(Duration.ofMinutes(29));
    assertThat(scripts.started()).containsExactly("urgent", "first", "second", "low");
    cluster.elapse(Duration.ofMinutes(2));
    assertThat(scripts.started()).endsWith("later");
  }

  @Test
  void a_cancelled_attempt_is_interrupted_and_keeps_its_permit_until_it_ends() {
    Job<String> job = queue.submit("stubborn", scripts.task(attempt -> {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException cancelled) {
        scripts.interrupted.add(attempt.id() + " " + attempt.isActive());
      }
      scripts.gate.acquire();
      return "late";
    }));
    scripts.awaitRunning(1);
    job.cancel();
    await().atMost(SOON).until(() -> scripts.interrupted.contains("stubborn false"));
    Job<String> next = queue.submit("next", scripts.returning("done"));
    assertThat(job.status()).isEqualTo(JobStatus.CANCELLED);

    scripts.openGate();
    assertThat(resultOf(next)).isEqualTo("done");
    assertThat(job.status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(scripts.mostAtOnce).hasValue(1);
  }

  @Test
  void only_ended_jobs_expire_and_failed_ones_later() {
    Job<String> done = queue.submit("done", scripts.returning(""));
    Job<String> failed = queue.submit("failed", scripts.task(job -> {
      throw new JobFailure("no");
    }));
    cluster.elapse(Duration.ofSeconds(1));
    queue.pause();
    Job<String> waiting = queue.submit("waiting", scripts.returning("at last"));

    cluster.elapse(Duration.ofDays(2));
    assertThat(done.info()).isEmpty();
    assertThat(failed.status()).isEqualTo(JobStatus.FAILED);
    cluster.elapse(Duration.ofDays(30));
    assertThatThrownBy(failed::retry)
        .isInstanceOf(JobNotActiveException.class)
        .hasMessageStartingWith("SUPV08908");
    queue.resume();
    assertThat(resultOf(waiting)).isEqualTo("at last");
  }

  @Test
  void a_job_commits_with_the_call_of_an_entity() {
    Entities<Order> orders = node.supervisor().entities(Order.class);
    assertThatThrownBy(() -> orders.get("lost").ship(scripts.returning(""), true))
        .hasMessage("refused");
    orders.get("lost").cancel();
    orders.get("kept").ship(scripts.returning(""), false);
    cluster.elapse(Duration.ofMinutes(2));

    assertThat(scripts.started()).containsExactly("kept");
    assertThat(queue.job("lost").info()).isEmpty();
    assertThat(orders.get("kept").shipments()).isOne();
  }

  @Test
  void jobs_commit_with_a_unit_of_work() {
    Checkout checkout = node.get(Checkout.class);
    assertThatThrownBy(() -> checkout.buy("lost", scripts.returning(""), true))
        .hasMessage("refused");
    checkout.buy("kept", scripts.returning(""), false);
    cluster.elapse(Duration.ofSeconds(1));

    assertThat(scripts.started()).containsExactlyInAnyOrder("kept", "kept#0", "kept#1");
    assertThat(queue.job("lost").info()).isEmpty();
    assertThat(queue.batch("kept").progress().isDone()).isTrue();
  }

  @Test
  void a_unit_fills_a_queue_with_a_capacity_and_the_next_is_refused() {
    WorkQueue<Task, String> small = node.get(Jobs.class).of(Small.class);
    small.pause();

    node.get(Checkout.class).fill(scripts.returning(""));

    assertThat(small.count(JobStatus.WAITING)).isEqualTo(2);
    assertThatThrownBy(() -> small.submit("3", scripts.returning("")))
        .hasMessageStartingWith("SUPV08907");
    assertThatThrownBy(() -> resultOf(small.job("3"))).cause().hasMessageStartingWith("SUPV08908");
  }

  @Test
  void the_clock_of_the_kit_skips_long_periods_of_a_rate() {
    Task task = scripts.returning("");
    node.get(Jobs.class).of(Hourly.class).batch("all").submit(List.of(task, task, task, task));

    cluster.elapse(Duration.ofMinutes(150));

    assertThat(scripts.starts).hasSize(3);
  }

  @Test
  void a_job_runs_as_its_submitter_who_needs_the_roles_of_the_handler() {
    WorkQueue<Void, String> audits = node.get(Jobs.class).of(Audit.class);
    CallerIdentity user = node.get(CallerIdentity.class);
    assertThatThrownBy(() -> audits.submit("1", null)).isInstanceOf(CallDeniedException.class);

    user.runAs(
        "ada",
        Set.of("auditor"),
        () -> assertThat(resultOf(audits.submit("1", null))).isEqualTo("ada"));

    assertThatThrownBy(() -> resultOf(audits.job("1")))
        .hasCauseInstanceOf(CallDeniedException.class);
    assertThatThrownBy(audits.job("1")::cancel).isInstanceOf(CallDeniedException.class);
    assertThatThrownBy(audits::pause).isInstanceOf(CallDeniedException.class);
  }

  @Test
  void a_refused_submission_gets_one_error_and_changes_nothing() {
    WorkQueue<Task, String> small = node.get(Jobs.class).of(Small.class);
    Task task = scripts.returning("");
    small.pause();
    small.submit("1", task);
    assertThatThrownBy(() -> small.batch("two").submit(List.of(task, task)))
        .hasMessageStartingWith("SUPV08907");
    small.after(Duration.ofDays(1)).submit("2", task);
    small.submit("1", task);

    assertThatThrownBy(() -> small.submit("3", task))
        .isInstanceOf(OverloadedException.class)
        .hasMessageStartingWith("SUPV08907");
    assertThatThrownBy(() -> queue.submit("x".repeat(129), task))
        .hasMessageStartingWith("SUPV08904");
    assertThatThrownBy(() -> queue.submit("large", new Task(task.script(), "x".repeat(600_000))))
        .hasMessageStartingWith("SUPV08906");
    assertThatThrownBy(() -> node.get(Jobs.class).of(Undeclared.class))
        .hasMessageStartingWith("SUPV08903");
    assertThat(Stream.of(JobStatus.values()).flatMap(small::jobs).map(Job::id))
        .containsExactly("2", "1");
    assertThat(queue.job("large").info()).isEmpty();
    assertThat(
            resultOf(queue.submit("😀".repeat(128), new Task(task.script(), "x".repeat(500_000)))))
        .isEmpty();
  }

  @Test
  void a_job_whose_input_this_release_cannot_read_waits_without_using_an_attempt() {
    submitEncoded("newer", new byte[] {1, 2});
    cluster.elapse(Duration.ofMinutes(5));

    JobInfo info = queue.job("newer").info().orElseThrow();
    assertThat(List.of(info.status(), info.failedAttempts()))
        .containsExactly(JobStatus.SCHEDULED, 0);
    assertThat(info.failure().orElseThrow()).startsWith("SUPV08922");
    assertThat(node.get(QueueCatalog.class).readings())
        .flatMap(reading -> reading.stall().stream().toList())
        .singleElement()
        .asString()
        .contains("SUPV08924", "'serial'");

    queue.job("newer").cancel();
    await().atMost(SOON).untilAsserted(() -> {
      cluster.advanceTime(Duration.ofMinutes(6));
      assertThat(node.get(QueueCatalog.class).readings())
          .allMatch(reading -> reading.stall().isEmpty());
    });
  }

  @Test
  void a_node_postpones_a_job_whose_input_would_lose_a_field() {
    Task task = scripts.returning("ran");
    submitEncoded("same", encodedAsTask(new Same(task.script(), "")));
    submitEncoded("wider", encodedAsTask(new Wide(task.script(), "", 5)));

    assertThat(resultOf(queue.job("same"))).isEqualTo("ran");
    await().atMost(SOON).until(() -> queue.job("wider").status() == JobStatus.SCHEDULED);
    assertThat(queue.job("wider").info().orElseThrow().failure().orElseThrow())
        .contains("SUPV08922", "SUPV04008", "copies");
    assertThat(scripts.started()).containsExactly("same");
  }

  /** Gives a value the name of {@link Task}, as if another release had written it. */
  private byte[] encodedAsTask(Record value) {
    return new String(node.supervisor().codec(Serial.class).encode(value), ISO_8859_1)
        .replace(value.getClass().getName(), Task.class.getName())
        .getBytes(ISO_8859_1);
  }

  private void submitEncoded(String id, byte[] input) {
    Scripts.submitEncoded(node.get(Gateways.class).of("serial"), id, input);
  }
}
