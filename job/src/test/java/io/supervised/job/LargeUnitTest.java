package io.supervised.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.UnitOfWork;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A unit of work whose jobs fill many pages with the default settings. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Jobs.class, LargeUnitTest.Mailing.class, LargeUnitTest.Office.class})
class LargeUnitTest {

  @JobQueue
  static class Mailing implements JobHandler<String, String> {
    @Override
    public String run(String address, JobContext job) {
      return address;
    }
  }

  @ApplicationScoped
  static class Office {
    @Inject
    Jobs jobs;

    @UnitOfWork
    public void mail(int single, int inBatch) {
      WorkQueue<String, String> queue = jobs.of(Mailing.class);
      for (int id = 0; id < single; id++) {
        queue.submit("letter-" + id, "ada@example.org");
      }
      queue.batch("newsletter").submit(Collections.nCopies(inBatch, "bob@example.org"));
    }
  }

  @Test
  void all_jobs_arrive_and_the_batch_has_its_size(TestCluster cluster) {
    WorkQueue<String, String> queue = cluster.node(0).get(Jobs.class).of(Mailing.class);
    queue.pause();

    cluster.node(1).get(Office.class).mail(1_000, 10_000);
    cluster.awaitDeliveries();

    assertThat(queue.count(JobStatus.WAITING)).isEqualTo(11_000);
    assertThat(queue.batch("newsletter").progress()).isEqualTo(new BatchProgress(10_000, 0, 0, 0));
  }
}
