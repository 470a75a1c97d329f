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
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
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
