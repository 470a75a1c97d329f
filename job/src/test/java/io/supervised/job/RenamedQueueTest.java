package io.supervised.job;

import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Removed;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The jobs of a handler that this release lacks are not left behind by a rename. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      RenamedQueueTest.Postman.class,
      RenamedQueueTest.Courier.class,
      RenamedQueueTest.Counter.class
    })
class RenamedQueueTest {

  abstract static class Echo implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return input;
    }
  }

  /** The handler of the previous release, which is not deployed. */
  @JobQueue
  static class Mailer extends Echo {}

  @JobQueue
  static class Postman extends Echo {}

  @JobQueue
  @Removed(beans = "mailer")
  static class Courier extends Echo {}

  @JobQueue
  static class Counter implements JobHandler<Integer, Integer> {
    @Override
    public Integer run(Integer input, JobContext job) {
      return input + 1;
    }
  }

  @Test
  void a_new_queue_refuses_jobs_while_those_of_its_predecessor_have_no_worker(TestCluster cluster) {
    TestNode node = cluster.node(0);
    Jobs jobs = node.get(Jobs.class);
    Job<String> left = new WorkQueue<String, String>(
            new QueueAccess(
                node.supervisor(),
                node.get(Gateways.class),
                QueueDefinition.of(Mailer.class, _ -> Optional.empty()),
                Set.of()),
            Protocol.Placement.USUAL,
            Protocol.Terms.PLAIN)
        .submit("1", "left");

    assertThatThrownBy(() -> jobs.of(Postman.class).submit("1", "refused"))
        .hasMessageContainingAll("SUPV08917", "name = \"mailer\"");
    assertThat(resultOf(jobs.of(Counter.class).submit("1", 1)))
        .as("another input")
        .isEqualTo(2);
    assertThat(resultOf(jobs.of(Courier.class).submit("1", "declared"))).isEqualTo("declared");

    left.cancel();
    assertThat(resultOf(jobs.of(Postman.class).submit("1", "accepted"))).isEqualTo("accepted");
  }
}
