package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs and batches as values. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      Jobs.class,
      Workflows.class,
      ReferencesTest.Mail.class,
      ReferencesTest.FollowUp.class,
      ReferencesTest.Signup.class,
      ReferencesTest.Order.class
    })
class ReferencesTest {

  @JobQueue
  static class Mail implements JobHandler<String, String> {
    @Override
    public String run(String address, JobContext job) {
      return "sent to " + address;
    }
  }

  record Predecessors(Job<String> job, Batch<String, String> batch) {}

  @JobQueue
  static class FollowUp implements JobHandler<Predecessors, Job<String>> {
    @Override
    public Job<String> run(Predecessors input, JobContext job) {
      awaited(input.batch().whenDone(SOON));
      return input.job();
    }
  }

  /** None of its signatures names a job or a batch. */
  @SupervisedEntity
  public static class Signup extends Workflow<String, String> {
    @Inject
    Jobs jobs;

    @Override
    protected String run(Steps steps, String address) {
      Job<String> job = steps.unit("mail", () -> jobs.of(Mail.class).submit(address, address));
      Batch<String, String> batch =
          steps.call("copies", key -> jobs.of(Mail.class).batch(address).submit(List.of("audit")));
      return job.id() + " " + batch.job(0).id();
    }
  }

  @SupervisedEntity
  static class Order {
    @Inject
    Jobs jobs;

    @Keep
    Set<Object> kept = new HashSet<>();

    Job<String> pay() {
      Job<String> job = jobs.of(Mail.class).submit("invoice", "ada");
      kept.add(job);
      return job;
    }

    void keep(Object reference) {
      kept.add(reference);
    }

    @ReadOnly
    Set<Object> kept() {
      return kept;
    }
  }

  @Test
  void they_are_the_results_of_steps_and_the_inputs_and_results_of_jobs(TestCluster cluster) {
    WorkflowRun<String, String> run = cluster.node(0).get(Workflows.class).of(Signup.class, "1");
    run.start("ada");
    assertThat(awaited(run.result(SOON))).isEqualTo("ada ada#0");

    Jobs jobs = cluster.node(1).get(Jobs.class);
    WorkQueue<String, String> mail = jobs.of(Mail.class);
    Job<String> returned = resultOf(
        jobs.of(FollowUp.class).submit("1", new Predecessors(mail.job("ada"), mail.batch("ada"))));

    assertThat(returned).isEqualTo(mail.job("ada")).hasSameHashCodeAs(mail.job("ada"));
    assertThat(resultOf(returned)).isEqualTo("sent to ada");
    assertThat(returned)
        .isNotEqualTo(mail.job("bob"))
        .isNotEqualTo(jobs.of(FollowUp.class).job("ada"));
  }

  @Test
  void an_entity_takes_keeps_and_returns_them_on_any_node(TestCluster cluster) {
    Entities<Order> orders = cluster.node(0).supervisor().entities(Order.class);
    WorkQueue<String, String> mail = cluster.node(0).get(Jobs.class).of(Mail.class);
    assertThat(orders.get("1").pay()).isEqualTo(mail.job("invoice"));
    orders.get("1").keep(mail.job("invoice"));
    orders.get("1").keep(mail.after(Duration.ofDays(1)).batch("later"));
    Set<Object> expected = Set.of(mail.job("invoice"), mail.batch("later"));

    TestNode holder = cluster.nodeOf(orders.child("1").name());
    TestNode other = cluster.another(holder);
    holder.stop();
    Set<Object> kept = other.supervisor().entities(Order.class).get("1").kept();

    assertThat(kept).isEqualTo(expected);
    Batch<?, ?> batch =
        (Batch<?, ?>) kept.stream().filter(Batch.class::isInstance).findAny().orElseThrow();
    assertThat(batch.submit(Collections.singletonList(null)).job(0).status())
        .isEqualTo(JobStatus.SCHEDULED);
  }

  @Test
  void a_node_without_the_handler_passes_them_on(TestCluster cluster) {
    Job<?> job = cluster.node(0).get(Job.Adapter.class).fromStored("removed/1");
    Order order = cluster.node(1).supervisor().entities(Order.class).get("1");

    order.keep(job);

    assertThat(order.kept()).containsExactly(job);
    assertThat(job.id()).isEqualTo("1");
    assertThatIllegalStateException().isThrownBy(job::status).withMessageStartingWith("SUPV08916");
  }
}
