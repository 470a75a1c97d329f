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
import io.supervised.job.owner.PageEntity;
import io.supervised.job.owner.SlotEntity;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster restores a backup with each kind of page that the owner of a queue writes, and continues the jobs of each status. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      StoredQueueTest.Print.class,
      StoredQueueTest.Held.class,
      StoredQueueTest.Listener.class
    },
    settings = {
      "supervised.admin.port=17797",
      ReleasedBackup.TOKEN_SETTING,
      "supervised.segments=4",
      "supervised.state.max-size=16384",
      "supervised.bean.supervised-job-worker.shutdown-timeout=1s"
    })
class StoredQueueTest {

  private static final Duration DELAY = Duration.ofHours(2);
  private static final String LARGE = "0123456789".repeat(200);
  private static final List<String> BACKLOG =
      IntStream.range(0, 700).mapToObj(Integer::toString).toList();
  private static final CountDownLatch WRITTEN = new CountDownLatch(1);

  @JobQueue(name = "print", concurrency = 5, perKey = 1, rate = "100/1h")
  static class Print implements JobHandler<String, String> {
    @Override
    public String run(String text, JobContext job) throws InterruptedException {
      if (ReleasedBackup.isWriting() && text.equals("blocks")) {
        WRITTEN.await();
      } else if (ReleasedBackup.isWriting() && text.equals("fails")) {
        throw new JobFailure("no paper");
      }
      return job.id().equals("running") ? job.idempotencyKey() : text + "!";
    }
  }

  @JobQueue(name = "held")
  static class Held implements JobHandler<String, String> {
    @Override
    public String run(String text, JobContext job) {
      return text + "!";
    }
  }

  @SupervisedEntity(name = "listener")
  public static class Listener {
    @Keep
    List<String> heard = new ArrayList<>();

    @Receive
    void hear(String text) {
      heard.add(text);
    }

    public List<String> heard() {
      return heard;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = "queue-1")
  void each_stored_job_continues(String format, TestCluster cluster) throws IOException {
    TestNode node = cluster.node(0);
    ReleasedBackup backup = new ReleasedBackup(node.get(ClusterSupervisor.class), format, "jobs");
    if (ReleasedBackup.isWriting()) {
      write(backup, node);
      return;
    }
    WorkQueue<String, String> print = node.get(Jobs.class).of(Print.class);
    WorkQueue<String, String> held = node.get(Jobs.class).of(Held.class);
    backup.restore();

    assertThat(hasEachKindOfPage(node)).isTrue();
    assertThat(resultOf(print.job("succeeded"))).isEqualTo(LARGE + "!");
    assertThat(resultOf(print.job("running"))).isEqualTo(Files.readString(backup.file("key")));
    assertThat(resultOf(print.job("next"))).isEqualTo("a!");
    assertThat(awaited(print.batch("book").whenDone(SOON)))
        .isEqualTo(new BatchProgress(2, 2, 0, 0));
    assertThat(print.job("failed").info().orElseThrow().failure()).contains("no paper");
    assertThat(print.job("scheduled").status()).isEqualTo(JobStatus.SCHEDULED);
    assertThat(held.count(JobStatus.WAITING)).isEqualTo(BACKLOG.size() + 1);
    assertThat(held.job("cancelled").status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(backup.command("queues")).contains("\"state\":\"paused\"");

    print.job("failed").retry();
    held.job("cancelled").retry();
    held.resume();
    backup.setAge(DELAY.plusMinutes(10));

    assertThat(resultOf(print.job("failed"))).isEqualTo("fails!");
    assertThat(resultOf(print.job("scheduled"))).isEqualTo("b!");
    assertThat(resultOf(held.job("waiting"))).isEqualTo(LARGE + "!");
    assertThat(resultOf(held.job("cancelled"))).isEqualTo("c!");
    assertThat(awaited(held.batch("backlog").whenDone(SOON)).succeeded()).isEqualTo(BACKLOG.size());
    assertThat(held.batch("backlog").results())
        .isEqualTo(BACKLOG.stream().map(text -> text + "!").toList());
    Listener listener = node.supervisor().entities(Listener.class).get("1");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(listener.heard()).containsExactlyInAnyOrder("job", "book", "backlog"));
  }

  private static boolean hasEachKindOfPage(TestNode node) {
    List<String> pages = node.supervisor().entities(PageEntity.class).ids().toList();
    return node.supervisor().entities(SlotEntity.class).count() > 0
        && pages.stream().anyMatch(page -> page.startsWith("held/value/"))
        && pages.stream().anyMatch(page -> !page.contains("/value/"));
  }

  private static void write(ReleasedBackup backup, TestNode node) throws IOException {
    WorkQueue<String, String> print = node.get(Jobs.class).of(Print.class);
    WorkQueue<String, String> held = node.get(Jobs.class).of(Held.class);
    Entities<Listener> listeners = node.supervisor().entities(Listener.class);
    assertThat(listeners.get("1").heard()).isEmpty();

    held.pause();
    held.withPriority(JobPriority.HIGH).submit("waiting", LARGE);
    held.submit("cancelled", "c").cancel();
    held.batch("backlog").submit(BACKLOG).whenEnded(new Callback(listeners.child("1"), "backlog"));

    print.submit("succeeded", LARGE);
    print.submit("failed", "fails");
    print.after(DELAY).submit("scheduled", "b");
    Job<String> running = print.forKey("tenant").submit("running", "blocks");
    running.whenEnded(new Callback(listeners.child("1"), "job"));
    print.forKey("tenant").submit("next", "a");
    Batch<String, String> book = print.batch("book").submit(List.of("one", "blocks"));
    book.whenEnded(new Callback(listeners.child("1"), "book"));
    await()
        .atMost(SOON)
        .until(() -> print.count(JobStatus.SUCCEEDED) == 2
            && print.count(JobStatus.FAILED) == 1
            && print.count(JobStatus.RUNNING) == 2
            && hasEachKindOfPage(node));

    backup.write();
    WRITTEN.countDown();
    Files.writeString(backup.file("key"), resultOf(running));
  }
}
