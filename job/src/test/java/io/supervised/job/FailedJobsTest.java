package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Start;
import io.supervised.job.Scripts.Task;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order, the history and the observer of jobs whose attempts fail, and the watch of a job. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      FailedJobsTest.Ledger.class,
      FailedJobsTest.Loose.class,
      FailedJobsTest.Observed.class
    })
class FailedJobsTest {

  private static final Duration HOUR = Duration.ofHours(1);

  record Call(Task input, String failure, String id, int number, String key) {}

  @JobQueue(keepOrder = true, maxAttempts = 3, backoff = "30m")
  static class Ledger extends Scripted {}

  /** Its method only looks like an observer. */
  @JobQueue(perKey = 1, maxAttempts = 12, backoff = "1m", maxBackoff = "1m")
  static class Loose extends Scripted {
    public void onFailure(Task input, String failure) {
      throw new AssertionError(failure);
    }
  }

  @JobQueue(maxAttempts = 2, backoff = "1m")
  static class Observed extends Scripted {
    static final List<Call> CALLS = new CopyOnWriteArrayList<>();

    @Override
    public void onFailure(Task input, String failure, JobContext job) throws IOException {
      CALLS.add(new Call(input, failure, job.id(), job.attempt(), job.idempotencyKey()));
      if (job.id().equals("stubborn") && job.attempt() < 4) {
        throw new IOException("the alert is lost");
      } else if (job.id().equals("hopeless")) {
        throw new JobFailure("nobody to tell");
      }
    }
  }

  private final Scripts scripts = new Scripts();
  private TestCluster cluster;
  private Jobs jobs;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    jobs = cluster.node(0).get(Jobs.class);
    Observed.CALLS.clear();
  }

  @AfterEach
  void endJobs() {
    scripts.openGate();
  }

  private Task failing(int attempts) {
    return scripts.task(job -> {
      if (job.attempt() <= attempts) {
        throw new IllegalStateException("attempt " + job.attempt(), new IOException("reset"));
      }
      return "done";
    });
  }

  @Test
  void a_key_keeps_its_order_through_retries_and_holds_up_no_other() {
    WorkQueue<Task, String> ledger = jobs.of(Ledger.class);
    ledger.forKey("a").submit("a1", failing(1));
    ledger.forKey("a").submit("a2", failing(3));
    ledger.forKey("a").withPriority(JobPriority.URGENT).submit("a3", failing(0));
    assertThat(resultOf(ledger.forKey("b").submit("b1", failing(0)))).isEqualTo("done");
    assertThat(resultOf(ledger.submit("keyless", failing(0)))).isEqualTo("done");

    cluster.elapse(Duration.ofMinutes(20));
    assertThat(cluster.node(0).get(QueueCatalog.class).groups())
        .noneMatch(group -> group.state().equals("stalled"));
    cluster.elapse(HOUR.multipliedBy(3));

    assertThat(scripts.started())
        .filteredOn(id -> id.startsWith("a"))
        .containsExactly("a1", "a1", "a2", "a2", "a2", "a3");
    assertThat(ledger.job("a2").status()).isEqualTo(JobStatus.FAILED);
  }

  @Test
  void without_that_order_a_job_passes_one_in_its_backoff() {
    WorkQueue<Task, String> loose = jobs.of(Loose.class).forKey("a");
    loose.submit("1", failing(1));

    assertThat(resultOf(loose.submit("2", failing(0)))).isEqualTo("done");
    assertThat(loose.job("1").status()).isEqualTo(JobStatus.SCHEDULED);
  }

  @Test
  void a_job_keeps_its_last_attempts_through_a_retry() {
    AtomicBoolean repaired = new AtomicBoolean();
    Task task = scripts.task(job -> {
      if (!repaired.get()) {
        throw new IllegalStateException("attempt " + job.attempt(), new IOException("reset"));
      }
      return "done";
    });
    Job<String> job = jobs.of(Loose.class).submit(task);
    cluster.elapse(HOUR);
    assertThat(job.status()).isEqualTo(JobStatus.FAILED);
    assertThat(jobs.of(Loose.class).inputOf(job)).isEqualTo(task);
    assertThatThrownBy(() -> jobs.of(Ledger.class).inputOf(job)).hasMessageContaining("SUPV08989");

    repaired.set(true);
    job.retry();
    assertThat(resultOf(job)).isEqualTo("done");

    List<AttemptRecord> attempts = job.attempts();
    assertThat(job.info().orElseThrow().failure()).isEmpty();
    assertThat(attempts)
        .hasSize(11)
        .isSortedAccordingTo(Comparator.comparing(AttemptRecord::ended));
    assertThat(attempts).map(AttemptRecord::node).containsOnly("node-0");
    assertThat(attempts.getFirst().failure().orElseThrow()).contains("attempt 3", "reset");
    assertThat(attempts.subList(0, 10))
        .allSatisfy(attempt -> assertThat(attempt.stackTrace().orElseThrow())
            .contains(
                "IllegalStateException", "FailedJobsTest.java", "Caused by: java.io.IOException"));
    assertThat(attempts.getLast().failure()).isEmpty();
  }

  @Test
  void a_trace_is_bounded_and_retains_the_frames_of_the_application() {
    Throwable deep = new IllegalStateException();
    deep.setStackTrace(IntStream.range(0, 5_000)
        .mapToObj(at -> new StackTraceElement(
            at < 500 ? "org.library.Driver" : "io.supervised.Shop", "call", "File.java", at))
        .toArray(StackTraceElement[]::new));

    assertThat(FailureTraces.of(Loose.class)
            .traceOf(new RuntimeException(new RuntimeException(new RuntimeException(deep)))))
        .hasSizeLessThanOrEqualTo(3_000)
        .contains("org.library.Driver.call(File.java:0)", "io.supervised.Shop.call(File.java:500)")
        .doesNotContain("File.java:499");
  }

  @Test
  void the_handler_learns_of_each_job_that_has_failed_for_good_and_of_no_other() {
    WorkQueue<Task, String> observed = jobs.of(Observed.class);
    Task broken = failing(2);
    Job<String> job = observed.submit("exhausted", broken);
    observed.submit("recovered", failing(1));
    observed.after(HOUR).submit("cancelled", broken).cancel();
    cluster.elapse(HOUR);
    job.retry();
    cluster.elapse(HOUR);

    assertThat(job.status()).isEqualTo(JobStatus.FAILED);
    assertThat(job.info().orElseThrow().failedAttempts()).isEqualTo(2);
    assertThat(Observed.CALLS).map(Call::key).doesNotHaveDuplicates();
    assertThat(Observed.CALLS).hasSize(2).allSatisfy(call -> {
      assertThat(call.input()).isEqualTo(broken);
      assertThat(call.id()).isEqualTo("exhausted");
      assertThat(call.failure()).contains("attempt 2");
      assertThat(scripts.starts).map(Start::key).doesNotContain(call.key());
    });
  }

  @Test
  void an_observer_that_fails_is_called_again_also_on_another_node_unless_it_gives_up() {
    Task rejected = scripts.task(_ -> {
      throw new JobFailure("unsupported");
    });
    jobs.of(Observed.class).submit("stubborn", rejected);
    jobs.of(Observed.class).submit("hopeless", rejected);
    cluster.awaitEmptyQueue("observed");
    WorkQueue<Task, String> observed = cluster.start().get(Jobs.class).of(Observed.class);
    cluster.node(0).stop();
    cluster.elapse(HOUR);

    assertThat(Observed.CALLS)
        .extracting(Call::id, Call::number)
        .containsExactlyInAnyOrder(
            tuple("hopeless", 1),
            tuple("stubborn", 1),
            tuple("stubborn", 2),
            tuple("stubborn", 3),
            tuple("stubborn", 4));
    assertThat(
            observed.jobs(JobStatus.FAILED).map(job -> job.info().orElseThrow().failure()))
        .containsExactly(Optional.of("unsupported"), Optional.of("unsupported"));
    assertThat(observed.job("stubborn").attempts())
        .map(attempt -> attempt.failure().orElseThrow())
        .containsExactly("unsupported", "onFailure: java.io.IOException: the alert is lost");
    assertThat(scripts.starts).hasSize(2);
  }

  private static final class Watcher implements Flow.Subscriber<JobInfo> {
    final List<JobInfo> seen = new CopyOnWriteArrayList<>();
    final CompletableFuture<Boolean> end = new CompletableFuture<>();

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(JobInfo info) {
      seen.add(info);
    }

    @Override
    public void onError(Throwable failure) {
      end.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      end.complete(true);
    }

    static Watcher of(Job<?> job) {
      Watcher watcher = new Watcher();
      job.watch().subscribe(watcher);
      return watcher;
    }
  }

  @Test
  void a_watch_shows_the_progress_and_completes_with_the_job() {
    Watcher watcher = Watcher.of(jobs.of(Loose.class).submit(scripts.task(job -> {
      job.progress(40);
      scripts.gate.acquire();
      return "done";
    })));
    await()
        .atMost(SOON)
        .until(() -> watcher.seen.stream().anyMatch(info -> info.percent().orElse(0) == 40));

    scripts.openGate();

    assertThat(watcher.end).succeedsWithin(SOON);
    assertThat(watcher.seen)
        .doesNotHaveDuplicates()
        .last()
        .extracting(JobInfo::status)
        .isEqualTo(JobStatus.SUCCEEDED);
  }

  @Test
  void a_watch_fails_without_its_job_or_its_node() {
    assertThat(Watcher.of(jobs.of(Loose.class).job("none")).end)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(NoSuchChildException.class);

    Watcher watcher = Watcher.of(jobs.of(Loose.class).after(HOUR).submit(failing(0)));
    await().atMost(SOON).until(() -> !watcher.seen.isEmpty());
    cluster.node(0).stop();

    assertThat(watcher.end)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(NotExecutedException.class);
  }
}
