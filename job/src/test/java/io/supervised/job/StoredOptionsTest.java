package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.job.core.Request;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new cluster restores a queue whose jobs have deadlines, chains, causes and histories, and reads the requests for such jobs. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Jobs.class, StoredOptionsTest.Posting.class},
    settings = {"supervised.admin.port=17835", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
class StoredOptionsTest {

  private static final List<Object> REQUESTS = List.of(
      new Protocol.Move(Instant.EPOCH),
      new Protocol.SubmissionOnTerms(
          new Protocol.Submission(null, Protocol.Placement.USUAL),
          new Protocol.Terms(Request.Existing.REPLACE, Duration.ofHours(1), true, false)));

  @JobQueue(name = "posting", keepOrder = true, backoff = "1h")
  static class Posting implements JobHandler<String, String> {
    static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @Override
    public String run(String text, JobContext job) throws IOException {
      CALLS.add(text);
      if (text.startsWith("rejected")) {
        throw new JobFailure("no account");
      } else if (text.equals("first") && job.attempt() == 1) {
        throw new IOException("busy");
      }
      return text;
    }

    @Override
    public void onFailure(String text, String failure, JobContext job) throws IOException {
      CALLS.add(failure);
      if (text.equals("rejected unheard") && job.attempt() == 1) {
        throw new IOException("nobody listens");
      }
    }
  }

  @Test
  void each_stored_option_holds(TestCluster cluster) throws IOException {
    TestNode node = cluster.node(0);
    ReleasedBackup backup =
        new ReleasedBackup(node.get(ClusterSupervisor.class), "queue-2", "jobs");
    WorkQueue<String, String> queue = node.get(Jobs.class).of(Posting.class);
    Postings postings = new Postings(node.supervisor());
    if (ReleasedBackup.isWriting()) {
      write(backup, queue);
      Files.write(backup.file("requests"), postings.encode(REQUESTS));
      return;
    }
    backup.restore();

    assertThat(postings.decode(Files.readAllBytes(backup.file("requests")))).isEqualTo(REQUESTS);
    assertThat(queue.job("first").attempts().getFirst().stackTrace().orElseThrow())
        .contains("IOException");
    assertThat(backup.command("queue", "posting"))
        .contains(
            "{\"name\":\"concurrency\",\"value\":\"7\",\"changed\":true}",
            "\"jobs\":1",
            "no account");

    backup.setAge(Duration.ofHours(2));

    assertThat(resultOf(queue.job("second"))).isEqualTo("replacement");
    await().atMost(SOON).until(() -> queue.job("unheard").status() == JobStatus.FAILED);
    assertThat(queue.job("late").status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(Posting.CALLS)
        .containsExactlyInAnyOrder("first", "replacement", "no account")
        .containsSubsequence("first", "replacement");
  }

  private static void write(ReleasedBackup backup, WorkQueue<String, String> queue) {
    WorkQueue<String, String> account = queue.forKey("account");
    account.submit("first", "first");
    account.expiringAfter(Duration.ofMinutes(30)).submit("late", "late");
    account.submit("second", "second");
    account.replacing().submit("second", "replacement");
    queue.submit("failed", "rejected");
    queue.submit("unheard", "rejected unheard");
    await()
        .atMost(SOON)
        .until(() -> queue.count(JobStatus.SCHEDULED) == 2 && queue.count(JobStatus.FAILED) == 1);
    backup.command("limit-queue", "posting", "--concurrency=7");
    backup.write();
  }
}
