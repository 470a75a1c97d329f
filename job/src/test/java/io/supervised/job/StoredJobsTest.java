package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Callback;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.job.Protocol.Placement;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Payload;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster restores the backup that an earlier commit wrote, and continues the jobs of each status. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      // A test may also list the internal beans, which must then be deployed only once.
      LocalQueues.class,
      JobEntity.class,
      BatchEntity.class,
      QueueEntity.class,
      JobWorker.class,
      StoredJobsTest.Print.class,
      StoredJobsTest.Held.class,
      StoredJobsTest.Listener.class
    },
    settings = {
      "supervised.admin.port=17796",
      ReleasedBackup.TOKEN_SETTING,
      "supervised.segments=4",
      "supervised.bean.supervised-job-worker.shutdown-timeout=1s"
    })
class StoredJobsTest {

  private static final Duration DELAY = Duration.ofHours(2);
  private static final CountDownLatch WRITTEN = new CountDownLatch(1);

  record Page(String text) {}

  @JobQueue(concurrency = 5, perKey = 2, rate = "100/1h")
  static class Print implements JobHandler<Page, Page> {
    @Override
    public Page run(Page page, JobContext job) throws InterruptedException {
      if (ReleasedBackup.isWriting() && page.text().equals("blocks")) {
        WRITTEN.await();
      } else if (ReleasedBackup.isWriting() && page.text().equals("fails")) {
        throw new JobFailure("no paper");
      }
      return new Page(job.id().equals("running") ? job.idempotencyKey() : page.text() + "!");
    }
  }

  @JobQueue
  static class Held implements JobHandler<String, String> {
    @Override
    public String run(String text, JobContext job) {
      return text + "!";
    }
  }

  @SupervisedEntity(name = "listener")
  public static class Listener {
    @Keep
    String heard = "";

    @Receive
    void hear(Page page) {
      heard += page.text();
    }

    public String heard() {
      return heard;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"b5162322", "adb286b6"})
  void each_stored_job_continues(String commit, TestCluster cluster) throws IOException {
    TestNode node = cluster.node(0);
    ReleasedBackup backup = new ReleasedBackup(node.get(ClusterSupervisor.class), commit, "jobs");
    WorkQueue<Page, Page> print = node.get(Jobs.class).of(Print.class);
    WorkQueue<String, String> held = node.get(Jobs.class).of(Held.class);
    Entities<Listener> listeners = node.supervisor().entities(Listener.class);
    if (ReleasedBackup.isWriting()) {
      write(backup, print, held, listeners);
      return;
    }

    // A queue that was only read must not count as the child of a used cluster.
    assertThat(print.count(JobStatus.WAITING)).isZero();
    backup.restore();

    assertThat(resultOf(print.job("succeeded"))).isEqualTo(new Page("a!"));
    assertThat(resultOf(print.job("running")).text())
        .isEqualTo(Files.readString(backup.file("key")));
    assertThat(awaited(print.batch("book").whenDone(SOON)))
        .isEqualTo(new BatchProgress(2, 2, 0, 0));
    await().atMost(SOON).until(() -> listeners.get("1").heard().length() == "jobbatch".length());
    assertThat(print.job("failed").info().orElseThrow().failure()).contains("no paper");
    assertThat(print.job("scheduled").status()).isEqualTo(JobStatus.SCHEDULED);
    assertThat(held.jobs(JobStatus.WAITING).map(Job::id)).containsExactly("waiting");
    assertThat(held.job("cancelled").status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(backup.command("queues")).contains("\"state\":\"paused\"");

    print.job("failed").retry();
    held.job("cancelled").retry();
    held.resume();
    backup.setAge(DELAY.plusMinutes(10));
    assertThat(resultOf(print.job("failed"))).isEqualTo(new Page("fails!"));
    assertThat(resultOf(print.job("scheduled"))).isEqualTo(new Page("b!"));
    assertThat(resultOf(held.job("waiting"))).isEqualTo("c!");
    assertThat(resultOf(held.job("cancelled"))).isEqualTo("d!");
  }

  @Test
  void a_request_to_an_entity_of_the_earlier_format_reaches_the_owner(TestCluster cluster) {
    WorkQueue<String, String> held = cluster.node(0).get(Jobs.class).of(Held.class);
    JobEntity late = cluster
        .node(0)
        .supervisor()
        .entities(JobEntity.class)
        .get(JobIds.nameOf(queueOfHeld(cluster), Subject.job("late")));

    late.submit(new Submission(null, Placement.USUAL));

    await().atMost(SOON).until(() -> held.job("late").info().isPresent());
    assertThat(resultOf(held.job("late"))).isEqualTo("null!");
  }

  @Test
  void an_adopted_job_runs_on_the_node_that_has_created_the_owner(TestCluster cluster) {
    WorkQueue<String, String> held = cluster.node(0).get(Jobs.class).of(Held.class);
    QueueGateway gateway = cluster.node(0).get(Gateways.class).of(queueOfHeld(cluster));
    assertThat(held.count(JobStatus.WAITING)).isZero();

    gateway
        .owner()
        .ask(new Request.Adopt(
            Subject.job("old"),
            Status.WAITING,
            1,
            Placement.USUAL.toPlace(),
            new Payload(null, List.of()).encode(),
            "key",
            0,
            null,
            0));

    assertThat(resultOf(held.job("old"))).isEqualTo("null!");
  }

  private static String queueOfHeld(TestCluster cluster) {
    return cluster.node(0).get(LocalQueues.class).definitions().values().stream()
        .filter(queue -> queue.handler() == Held.class)
        .findAny()
        .orElseThrow()
        .name();
  }

  private static void write(
      ReleasedBackup backup,
      WorkQueue<Page, Page> print,
      WorkQueue<String, String> held,
      Entities<Listener> listeners)
      throws IOException {
    assertThat(listeners.get("1").heard()).isEmpty();
    print.submit("succeeded", new Page("a"));
    print.submit("failed", new Page("fails"));
    print.after(DELAY).submit("scheduled", new Page("b"));
    Job<Page> running = print.forKey("tenant").submit("running", new Page("blocks"));
    running.whenEnded(new Callback(listeners.child("1"), new Page("job")));
    Batch<Page, Page> book =
        print.batch("book").submit(List.of(new Page("one"), new Page("blocks")));
    book.whenEnded(new Callback(listeners.child("1"), new Page("batch")));
    held.pause();
    held.withPriority(JobPriority.HIGH).submit("waiting", "c");
    held.submit("cancelled", "d").cancel();
    await()
        .atMost(SOON)
        .until(() -> print.count(JobStatus.RUNNING) == 2
            && print.count(JobStatus.WAITING) == 0
            && book.progress().succeeded() == 1);

    backup.write();
    WRITTEN.countDown();
    Files.writeString(backup.file("key"), resultOf(running).text());
  }
}
