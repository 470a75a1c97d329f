package io.supervised.job;

import static io.supervised.cdi.transaction.JtaDatabase.MANAGER;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Shop.commit;
import static io.supervised.job.Shop.committed;
import static io.supervised.job.Shop.confirmations;
import static io.supervised.job.Shop.delivery;
import static io.supervised.job.Shop.resultOf;
import static io.supervised.job.Shop.rollBack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Callback;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.Receive;
import io.supervised.SerializationException;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.event.ClusterWide;
import io.supervised.job.Shop.Confirmation;
import io.supervised.job.Shop.Delivery;
import io.supervised.job.Shop.Run;
import io.supervised.workflow.RunNotActiveException;
import io.supervised.workflow.WorkflowStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs, batches, workflows and events in the JTA transactions of two nodes. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:jta-requests")
class TransactionalRequestsTest {

  private static final TestDatabase DATABASE = new TestDatabase();
  private static Shop shop;
  private static Application a;
  private static Application b;

  record Done(String job) {}

  @JobQueue(capacity = 2)
  static class Narrow implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return input;
    }
  }

  @JobQueue(perKey = 1)
  static class Serial implements JobHandler<Integer, Integer> {
    @Override
    public Integer run(Integer number, JobContext job) {
      return number;
    }
  }

  @SupervisedEntity
  static class Customer {
    @Inject
    Jobs jobs;

    @Inject
    ChildContext self;

    @Keep
    int orders;

    @Keep
    List<String> done = new ArrayList<>();

    @Transactional
    void orderInOwnTransaction(String order, boolean commit) throws Exception {
      order(order);
      if (!commit) {
        MANAGER.setRollbackOnly();
      }
    }

    /** The entity does not follow a transaction that other code demarcates. */
    void orderThroughService(String order, boolean commit) throws Exception {
      if (commit) {
        commit(() -> order(order));
      } else {
        rollBack(() -> order(order));
      }
    }

    void order(String order) {
      orders++;
      jobs.of(Confirmation.class).submit(order, order);
    }

    @Receive
    void hear(Done ended) {
      done.add(ended.job());
    }

    List<String> done() {
      return List.copyOf(done);
    }
  }

  @ApplicationScoped
  static class Office {
    final Queue<String> heard = new ConcurrentLinkedQueue<>();

    @Inject
    @ClusterWide
    Event<Done> events;

    void fire(String text) {
      events.fire(new Done(text));
    }

    void hear(@Observes @ClusterWide Done event) {
      heard.add(event.job());
    }

    List<String> heard() {
      return List.copyOf(heard);
    }

    @UnitOfWork
    void inUnit(Runnable work) {
      work.run();
    }
  }

  @BeforeAll
  static void start() throws SQLException {
    shop = new Shop(DATABASE::connect);
    a = shop.start(Narrow.class, Serial.class, Customer.class, Office.class);
    b = shop.start(Narrow.class, Serial.class, Customer.class, Office.class);
  }

  @AfterAll
  static void stop() throws SQLException {
    shop.close();
    DATABASE.close();
  }

  private static Entities<Customer> customers() {
    return a.supervisor().entities(Customer.class);
  }

  private static void assertAbsent(String job) {
    assertThat(confirmations(a).job(job).info()).isEmpty();
    assertThat(confirmations(b).job(job).info()).isEmpty();
  }

  @Test
  void a_job_exists_only_from_the_commit_on_and_runs_as_its_submitter() throws Exception {
    commit(() -> {
      shop.database.execute("INSERT INTO orders VALUES ('first')");
      a.get(CallerIdentity.class)
          .runAs("ada", Set.of(), () -> confirmations(a).submit("first", "first"));
      assertAbsent("first");
    });

    assertThat(resultOf(confirmations(b).job("first"))).isEqualTo("confirmed first");
    assertThat(shop.runsOf("first")).containsExactly(new Run("first", true, "ada"));
    shop.awaitEmptyOutbox();
  }

  @Test
  void jobs_that_are_handed_over_together_keep_their_own_users() throws Exception {
    List<Run> expected = IntStream.range(0, 200)
        .mapToObj(
            number -> new Run("shared " + number, false, number % 3 == 0 ? "" : "user " + number))
        .toList();

    commit(() -> {
      for (Run run : expected) {
        Runnable submit = () -> confirmations(a).submit(run.order(), run.order());
        if (run.user().isEmpty()) {
          submit.run();
        } else {
          a.get(CallerIdentity.class).runAs(run.user(), Set.of(), submit::run);
        }
      }
    });

    await().atMost(SOON).until(() -> shop.runs.containsAll(expected));
    shop.awaitEmptyOutbox();
    assertThat(shop.runs)
        .filteredOn(run -> run.order().startsWith("shared "))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void a_job_of_a_transaction_that_does_not_commit_never_exists() throws Exception {
    rollBack(() -> shop.order(a, "rolled-back"));
    rollBack(() -> {
      MANAGER.setRollbackOnly();
      confirmations(a).submit("doomed", "doomed").cancel();
    });

    assertAbsent("rolled-back");
    assertAbsent("doomed");
  }

  @Test
  void a_nested_transaction_decides_for_its_own_job() throws Exception {
    rollBack(() -> {
      shop.order(a, "outer");
      var suspended = MANAGER.suspend();
      commit(() -> shop.order(a, "inner"));
      MANAGER.resume(suspended);
    });

    assertThat(resultOf(confirmations(a).job("inner"))).isEqualTo("confirmed inner");
    assertAbsent("outer");
  }

  @Test
  void a_job_outside_the_transaction_runs_despite_the_rollback() throws Exception {
    rollBack(
        () -> assertThat(resultOf(confirmations(a).outsideTransaction().submit("audit", "audit")))
            .isEqualTo("confirmed audit"));
  }

  @Test
  void an_observer_of_the_completion_submits_after_a_commit_and_must_choose_after_a_rollback()
      throws Exception {
    Queue<RuntimeException> refusals = new ConcurrentLinkedQueue<>();
    commit(() -> afterCompletion(() -> confirmations(a).submit("success", "success")));
    rollBack(() -> afterCompletion(() -> {
      confirmations(a).outsideTransaction().submit("failure", "failure");
      try {
        confirmations(a).submit("late", "late");
      } catch (IllegalStateException refused) {
        refusals.add(refused);
      }
    }));

    assertThat(resultOf(confirmations(b).job("success"))).isEqualTo("confirmed success");
    assertThat(resultOf(confirmations(b).job("failure"))).isEqualTo("confirmed failure");
    assertThat(refusals).singleElement().asString().contains("SUPV08304");
    assertAbsent("late");
  }

  private static void afterCompletion(Runnable observer) throws Exception {
    MANAGER.getTransaction().registerSynchronization(new Synchronization() {
      @Override
      public void beforeCompletion() {}

      @Override
      public void afterCompletion(int status) {
        observer.run();
      }
    });
  }

  @Test
  void a_listener_that_runs_in_the_flush_before_the_commit_can_submit() throws Exception {
    commit(() -> MANAGER.getTransaction().registerSynchronization(new Synchronization() {
      @Override
      public void beforeCompletion() {
        confirmations(a).submit("flushed", "flushed");
        assertAbsent("flushed");
      }

      @Override
      public void afterCompletion(int status) {}
    }));

    assertThat(resultOf(confirmations(b).job("flushed"))).isEqualTo("confirmed flushed");
  }

  @Test
  void a_cancellation_and_a_retry_follow_their_transactions() throws Exception {
    confirmations(a).pause();
    try {
      Job<String> job = confirmations(a).submit("changed", "changed");

      rollBack(job::cancel);
      assertThat(job.status()).isEqualTo(JobStatus.WAITING);
      commit(job::cancel);
      assertThat(job.status()).isEqualTo(JobStatus.CANCELLED);
      rollBack(job::retry);
      assertThat(job.status()).isEqualTo(JobStatus.CANCELLED);
      commit(job::retry);
      assertThat(job.status()).isEqualTo(JobStatus.WAITING);
    } finally {
      confirmations(a).resume();
    }
  }

  @Test
  void the_requests_of_one_transaction_keep_their_order() throws Exception {
    Job<String> job = committed(() -> {
      Job<String> submitted = confirmations(a).after(Duration.ofDays(1)).submit("short", "short");
      submitted.whenEnded(new Callback(customers().child("listener"), new Done("short")));
      submitted.cancel();
      return submitted;
    });

    assertThat(job.status()).isEqualTo(JobStatus.CANCELLED);
    await().atMost(SOON).until(() -> customers().get("listener").done().equals(List.of("short")));
  }

  @Test
  void a_job_that_its_own_transaction_cancels_never_begins_unless_it_is_retried() throws Exception {
    Callback callback = new Callback(customers().child("patient"), new Done("dropped"));
    Job<String> dropped = confirmations(a).job("dropped");
    Batch<String, String> batch = confirmations(a).batch("dropped");

    commit(() -> {
      confirmations(a).submit("dropped", "dropped");
      batch.submit(List.of("dropped", "dropped"));
      IntStream.range(0, 40).forEach(delaying -> dropped.whenEnded(callback));
      dropped.cancel();
      batch.cancel();
      shop.order(a, "regretted").cancel();
      confirmations(a).job("regretted").retry();
    });

    assertThat(dropped.status()).isEqualTo(JobStatus.CANCELLED);
    assertThat(batch.whenDone(SOON).toCompletableFuture().get().cancelled()).isEqualTo(2);
    assertThat(resultOf(confirmations(b).job("regretted"))).isEqualTo("confirmed regretted");
    assertThat(shop.runsOf("dropped")).isEmpty();
    dropped.retry();
    assertThat(resultOf(dropped)).isEqualTo("confirmed dropped");
  }

  @Test
  void a_run_can_be_cancelled_only_after_the_transaction_that_starts_it() throws Exception {
    commit(() -> {
      delivery(a, "hasty").start("parcel");
      assertThatThrownBy(delivery(a, "hasty")::cancel).hasMessageContaining("SUPV08727");
    });

    commit(delivery(b, "hasty")::cancel);

    await()
        .atMost(SOON)
        .until(() ->
            delivery(a, "hasty").history().orElseThrow().status() == WorkflowStatus.CANCELLED);
  }

  @Test
  void the_jobs_of_a_serial_queue_arrive_in_the_order_of_their_submission() throws Exception {
    WorkQueue<Integer, Integer> queue = a.get(Jobs.class).of(Serial.class).forKey("account");
    List<Job<Integer>> jobs = new ArrayList<>();
    queue.pause();

    for (int transaction = 0; transaction < 4; transaction++) {
      commit(() -> IntStream.range(0, 5)
          .forEach(each -> jobs.add(queue.submit("job " + jobs.size(), jobs.size()))));
    }

    assertThat(jobs.get(jobs.size() - 1).status()).isEqualTo(JobStatus.WAITING);
    assertThat(jobs).map(job -> job.info().orElseThrow().since()).isSorted();
  }

  @Test
  void what_can_be_refused_is_refused_before_the_commit() throws Exception {
    WorkQueue<String, String> narrow = a.get(Jobs.class).of(Narrow.class).after(Duration.ofDays(1));
    narrow.submit("1", "1");
    narrow.submit("2", "2");
    String large = "x".repeat(8 << 20);

    commit(() -> {
      assertThatThrownBy(() -> narrow.submit("3", "3")).isInstanceOf(OverloadedException.class);
      assertThatThrownBy(() -> confirmations(a).submit("large", large))
          .isInstanceOf(SerializationException.class);
      assertThatThrownBy(() -> delivery(a, "large").start(large))
          .isInstanceOf(SerializationException.class);
      assertThatThrownBy(() -> delivery(a, "").start("x"))
          .isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(confirmations(a).job("unknown")::cancel)
          .isInstanceOf(JobNotActiveException.class);
      assertThatThrownBy(confirmations(a).batch("unknown")::cancel)
          .isInstanceOf(JobNotActiveException.class);
      assertThatThrownBy(delivery(a, "unknown")::cancel).isInstanceOf(RunNotActiveException.class);
      shop.order(a, "despite");
    });

    assertThat(resultOf(confirmations(a).job("despite"))).isEqualTo("confirmed despite");
    shop.awaitEmptyOutbox();
  }

  @Test
  void a_batch_is_submitted_whole_or_not_at_all() throws Exception {
    List<String> inputs =
        IntStream.range(0, 100).mapToObj(number -> "item " + number).toList();
    rollBack(() -> confirmations(a).batch("all#1").submit(inputs.subList(0, 3)));
    assertThatThrownBy(confirmations(b).batch("all#1")::progress)
        .isInstanceOf(JobNotActiveException.class);

    commit(() -> confirmations(a).batch("all#1").submit(inputs));

    Batch<String, String> batch = confirmations(b).batch("all#1");
    assertThat(batch.whenDone(SOON).toCompletableFuture().get().succeeded()).isEqualTo(100);
    assertThat(batch.results())
        .isEqualTo(inputs.stream().map(item -> "confirmed " + item).toList());
  }

  @Test
  void starts_and_signals_of_workflows_follow_their_transactions() throws Exception {
    rollBack(() -> delivery(a, "a/1").start("lost"));
    assertThat(delivery(b, "a/1").history()).isEmpty();

    commit(() -> {
      assertThat(delivery(a, "a/1").start(null)).isTrue();
      assertThat(delivery(a, "a/1").start("again")).isFalse();
      delivery(a, "a/1").signal(Delivery.SCAN, "1", "picked");
      assertThat(delivery(b, "a/1").history()).isEmpty();
    });
    assertThat(committed(() -> delivery(b, "a/1").start("again"))).isFalse();
    rollBack(() -> delivery(b, "a/1").signal(Delivery.SCAN, "2", "stolen"));
    rollBack(delivery(b, "a/1")::cancel);
    commit(() -> delivery(b, "a/1").signal(Delivery.SCAN, "2", "delivered"));

    assertThat(resultOf(delivery(a, "a/1"))).isEqualTo("null picked delivered");
  }

  @Test
  void a_signal_for_a_run_that_ends_before_the_commit_has_no_effect() throws Exception {
    delivery(a, "late").start("parcel");

    commit(() -> {
      delivery(a, "late").signal(Delivery.SCAN, "1", "picked");
      delivery(a, "late").outsideTransaction().cancel();
      await()
          .atMost(SOON)
          .until(() ->
              delivery(a, "late").history().orElseThrow().status() == WorkflowStatus.CANCELLED);
    });

    shop.awaitEmptyOutbox();
  }

  @Test
  void an_entity_submits_with_its_own_transaction_or_with_that_of_a_service() throws Exception {
    Customer customer = customers().get("ada");
    customer.orderInOwnTransaction("own-undone", false);
    customer.orderThroughService("service-undone", false);
    customer.orderInOwnTransaction("own", true);
    customer.orderThroughService("service", true);

    await()
        .atMost(SOON)
        .until(() -> shop.runsOf("own").size() == 1 && shop.runsOf("service").size() == 1);
    assertAbsent("own-undone");
    assertAbsent("service-undone");
  }

  @Test
  void an_entity_ignores_the_transaction_of_its_caller_on_whichever_node_it_runs()
      throws Exception {
    for (Application caller : List.of(a, b)) {
      String order = "called on " + caller.supervisor().localNode().name();
      rollBack(() -> caller.supervisor().entities(Customer.class).get("bob").order(order));

      await().atMost(SOON).until(() -> shop.runsOf(order).size() == 1);
    }
  }

  @Test
  void a_unit_in_a_transaction_must_choose_which_of_them_its_job_follows() throws Exception {
    Office office = a.get(Office.class);

    rollBack(() -> {
      assertThatThrownBy(() -> office.inUnit(() -> confirmations(a).submit("both", "both")))
          .hasMessageContaining("SUPV08305");
      office.inUnit(() -> confirmations(a).outsideTransaction().submit("unit", "unit"));
    });

    assertAbsent("both");
    assertThat(resultOf(confirmations(a).job("unit"))).isEqualTo("confirmed unit");
  }

  @Test
  void a_cluster_wide_event_is_sent_after_the_commit() throws Exception {
    Office office = a.get(Office.class);

    rollBack(() -> office.fire("undone"));
    commit(() -> {
      office.fire("committed");
      var suspended = MANAGER.suspend();
      office.fire("plain");
      MANAGER.resume(suspended);
    });

    await().atMost(SOON).until(() -> b.get(Office.class).heard().size() == 2);
    assertThat(b.get(Office.class).heard()).containsExactly("plain", "committed");
  }

  @Test
  void only_a_committed_transaction_replaces_or_moves_a_job() throws Exception {
    WorkQueue<String, String> debounced = confirmations(a).replacing().after(Duration.ofDays(1));
    commit(() -> {
      debounced.submit("debounced", "first");
      debounced.submit("debounced", "second");
    });
    commit(
        () -> confirmations(b).replacing().after(Duration.ofDays(1)).submit("debounced", "third"));
    rollBack(() -> {
      debounced.submit("debounced", "undone");
      assertThatThrownBy(() -> debounced.trySubmit("debounced", "refused"))
          .hasMessageContaining("SUPV08984");
    });
    commit(() -> debounced.job("debounced").startAt(Instant.EPOCH));

    assertThat(Shop.resultOf(debounced.job("debounced"))).isEqualTo("confirmed third");
  }
}
