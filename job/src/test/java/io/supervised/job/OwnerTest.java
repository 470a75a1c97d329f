package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Callback;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.job.Scripts.Scripted;
import io.supervised.job.Scripts.Task;
import io.supervised.job.owner.PageEntity;
import io.supervised.job.owner.QueueOwner;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue whose jobs reach its pages, with so small a state that a few thousand do. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Jobs.class,
      OwnerTest.Sync.class,
      OwnerTest.Echo.class,
      OwnerTest.Customer.class,
      OwnerTest.Office.class
    },
    settings = "supervised.state.max-size=65536")
class OwnerTest {

  @JobQueue(perKey = 1)
  static class Sync extends Scripted {}

  @JobQueue
  static class Echo implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return input;
    }
  }

  record Ended() {}

  @SupervisedEntity
  static class Customer {
    @Inject
    ChildContext self;

    @Inject
    Entities<Customer> customers;

    @Inject
    Jobs jobs;

    @Keep
    int ended;

    void export(List<String> ids, Task task) {
      ids.forEach(id -> jobs.of(Sync.class).forKey("key").submit(id, task));
    }

    void follow(String id) {
      jobs.of(Sync.class).job(id).whenEnded(new Callback(customers.child(self.id()), new Ended()));
    }

    @Receive
    void on(Ended message) {
      ended++;
    }

    @ReadOnly
    int ended() {
      return ended;
    }
  }

  @ApplicationScoped
  static class Office {
    @Inject
    Jobs jobs;

    @UnitOfWork
    public JobStatus export(List<String> ids, Task task) {
      ids.forEach(id -> jobs.of(Sync.class).forKey("key").submit(id, task));
      return jobs.of(Sync.class).job(ids.getFirst()).status();
    }

    @UnitOfWork
    public void inUnit(Runnable work) {
      work.run();
    }
  }

  private final Scripts scripts = new Scripts();
  private TestCluster cluster;
  private TestNode node;
  private WorkQueue<Task, String> sync;
  private WorkQueue<String, String> echo;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    node = cluster.node(0);
    sync = node.get(Jobs.class).of(Sync.class);
    echo = node.get(Jobs.class).of(Echo.class);
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  private List<String> pages() {
    return node.supervisor().entities(PageEntity.class).ids().toList();
  }

  @Test
  void the_jobs_of_a_key_start_in_the_order_of_an_entity_and_of_a_unit() {
    Task task = scripts.returning("");
    node.supervisor().entities(Customer.class).get("1").export(numbers(0, 100), task);
    cluster.elapse(Duration.ofSeconds(1));
    assertThat(node.get(Office.class).export(numbers(100, 200), task)).isEqualTo(JobStatus.WAITING);
    resultOf(sync.forKey("key").submit("200", task));

    assertThat(scripts.started()).isEqualTo(numbers(0, 201));
    assertThatThrownBy(() -> node.get(Office.class).inUnit(sync::pause))
        .hasMessageStartingWith("SUPV08927");
  }

  /** The inbox of a unit can learn of the commit before the pages do that have its earlier jobs. */
  @Test
  @Tag("gate")
  void units_that_fill_several_pages_lose_no_job_and_leave_no_page() {
    cluster.start();
    sync.pause();
    Task task = scripts.returning("");
    for (int unit = 0; unit < 20; unit++) {
      node.get(Office.class).export(numbers(150 * unit, 150 * (unit + 1)), task);
    }
    cluster.awaitDeliveries();

    assertThat(sync.count(JobStatus.WAITING)).isEqualTo(3_000);
    assertThat(pages()).noneMatch(page -> page.matches("sync/.{20,}/[0-9]+"));
  }

  @Test
  void the_jobs_of_a_unit_arrive_although_its_pages_fail_over_before_the_commit() {
    List<TestNode> others = List.of(cluster.start(), cluster.start());
    Customer coordinator = node.supervisor().entities(Customer.class).get("1");
    assertThat(coordinator.ended()).isZero();
    TestNode victim = others.get(others.getFirst() == cluster.nodeOf("customer/1") ? 1 : 0);
    Task task = scripts.returning("");
    sync.pause();

    node.get(Office.class).inUnit(() -> {
      assertThat(coordinator.ended()).isZero();
      numbers(0, 400).forEach(id -> sync.submit(id, task));
      victim.kill();
    });
    cluster.awaitDeliveries();

    assertThat(sync.count(JobStatus.WAITING)).isEqualTo(400);
  }

  @Test
  void the_callback_of_an_entity_waits_for_its_job_without_holding_up_other_requests() {
    Customer customer = node.supervisor().entities(Customer.class).get("1");
    customer.follow("late");
    customer.export(List.of("other"), scripts.returning(""));
    cluster.elapse(Duration.ofMillis(10));
    assertThat(scripts.started()).containsExactly("other");

    sync.submit("late", scripts.returning(""));
    cluster.elapse(Duration.ofMinutes(1));
    assertThat(customer.ended()).isOne();
  }

  @Test
  void no_job_that_was_granted_ahead_starts_after_a_pause() {
    Task quick = scripts.returning("");
    awaited(sync.batch("warm-up").submit(Collections.nCopies(300, quick)).whenDone(SOON));
    sync.pause();
    sync.batch("blocking").submit(Collections.nCopies(10, scripts.blocking()));
    Batch<Task, String> behind = sync.batch("behind").submit(Collections.nCopies(50, quick));
    sync.resume();
    scripts.awaitRunning(10);
    sync.pause();
    scripts.openGate();
    cluster.elapse(Duration.ofSeconds(1));

    assertThat(behind.progress().succeeded()).isZero();
    assertThat(sync.count(JobStatus.WAITING)).isEqualTo(50);
  }

  @Test
  void all_jobs_outlast_a_restart_of_the_owner_and_leave_no_page_once_they_have_expired() {
    List<String> inputs = new ArrayList<>(numbers(0, 6_000));
    inputs.set(7, "large".repeat(5_000));
    echo.pause();
    Batch<String, String> batch = echo.batch("all").submit(inputs);
    CompletionStage<BatchProgress> done = batch.whenDone(SOON.multipliedBy(3));
    node.supervisor().restartChild("supervised-queue/echo");
    echo.resume();

    assertThat(awaited(done).succeeded()).isEqualTo(inputs.size());
    assertThat(batch.results()).isEqualTo(inputs);
    assertThat(pages()).hasSizeGreaterThan(5);
    cluster.elapse(Duration.ofDays(4));
    assertThat(echo.count(JobStatus.SUCCEEDED)).isZero();
    assertThat(pages()).as("those of the header").hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void a_lost_page_stops_the_queue_until_an_operator_accepts_that() {
    echo.pause();
    Batch<String, String> batch = echo.batch("all").submit(numbers(0, 3_000));
    cluster.elapse(Duration.ofDays(2));
    Entities<PageEntity> pages = node.supervisor().entities(PageEntity.class);
    pages().stream().filter(page -> page.matches(".*/[1-9]")).forEach(pages::delete);
    node.supervisor().restartChild("supervised-queue/echo");

    assertThatThrownBy(() -> numbers(0, 3_000)
            .forEach(index -> batch.job(Integer.parseInt(index)).status()))
        .isInstanceOf(StateUnavailableException.class)
        .hasMessageContainingAll("SUPV08990", "supervised-queue-page/echo/", "accept-loss");
    assertThat(node.get(QueueCatalog.class).readings())
        .flatMap(reading -> reading.stall().stream().toList())
        .singleElement()
        .asString()
        .startsWith("SUPV08990");

    QueueOwner owner = node.supervisor().entities(QueueOwner.class).get("echo");
    assertThat(owner.operatorView().actions()).containsExactly("accept-loss");
    owner.performOperatorAction("accept-loss");
    echo.resume();
    BatchProgress end = awaited(batch.whenDone(SOON));
    assertThat(end.failed()).isPositive();
    assertThat(end.succeeded() + end.failed()).isEqualTo(3_000);
    assertThat(echo.jobs(JobStatus.FAILED)
            .findFirst()
            .orElseThrow()
            .info()
            .orElseThrow()
            .failure())
        .hasValueSatisfying(failure -> assertThat(failure).startsWith("SUPV08925"));
    assertThat(owner.operatorView().actions()).isEmpty();
  }
}
