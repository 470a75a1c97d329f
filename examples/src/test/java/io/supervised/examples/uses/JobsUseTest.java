package io.supervised.examples.uses;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link Jobs} on three nodes, of which one dies. */
@Tag("nodes")
@SupervisedCluster(
    discovery = false,
    beans = {Jobs.class, JobWorker.class})
class JobsUseTest {

  private static final int MANY = 40;

  @Test
  void each_job_has_one_result_although_a_node_dies_and_the_caller_retries(TestCluster cluster) {
    TestNode host = cluster.nodeOf("jobs");
    Jobs jobs = cluster.another(host).get(Jobs.class);
    jobs.submitAfter(Duration.ofHours(1), "late", 7);
    submitAll(jobs);
    host.kill();
    submitAll(jobs);

    cluster.awaitDeliveries();
    assertThat(jobs.results()).hasSize(MANY).doesNotHaveDuplicates();
    cluster.advanceTime(Duration.ofHours(1));
    assertThat(jobs.results()).hasSize(MANY + 1).endsWith(new Jobs.Result("late", 49));
  }

  private static void submitAll(Jobs jobs) {
    for (int number = 0; number < MANY; number++) {
      jobs.submit("job-" + number, number);
    }
  }
}
