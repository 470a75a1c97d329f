package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.arjuna.AtomicAction;
import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.transaction.JtaRows;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The JTA transactions and units of work of an attempt that fails, or that the node ends. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:job-transactions")
class AttemptTransactionsTest {

  private static final Map<String, Script> SCRIPTS = new ConcurrentHashMap<>();
  private static Application application;

  private final JtaRows rows = new JtaRows();
  private final CountDownLatch waiting = new CountDownLatch(1);
  private final Semaphore gate = new Semaphore(0);

  interface Script {
    void run(JobContext job) throws Exception;
  }

  interface Work {
    void run() throws Exception;
  }

  abstract static class Scripted implements JobHandler<String, Void> {
    @Override
    public Void run(String script, JobContext job) throws Exception {
      SCRIPTS.get(script).run(job);
      return null;
    }
  }

  @JobQueue(concurrency = 1, maxAttempts = 1)
  static class Plain extends Scripted {}

  @JobQueue(concurrency = 1, maxAttempts = 1)
  static class OwnTransaction extends Scripted {
    @Override
    @Transactional(dontRollbackOn = FileNotFoundException.class)
    public Void run(String script, JobContext job) throws Exception {
      return super.run(script, job);
    }
  }

  @JobQueue(concurrency = 1, maxAttempts = 1, timeout = "1s")
  @Transactional
  static class Limited extends Scripted {}

  @JobQueue(maxAttempts = 1)
  @Transactional
  static class Parallel extends Scripted {}

  /** Runs the script when it learns of the failure. */
  @JobQueue(maxAttempts = 1, backoff = "10ms")
  @Transactional
  static class Failing extends Scripted {
    @Override
    public Void run(String script, JobContext job) {
      throw new IllegalStateException();
    }

    @Override
    public void onFailure(String script, String failure, JobContext job) throws Exception {
      SCRIPTS.get(script).run(job);
    }
  }

  @SupervisedEntity
  static class Account {
    @Keep
    private int balance;

    void deposit() {
      balance++;
    }

    @ReadOnly
    int balance() {
      return balance;
    }
  }

  @ApplicationScoped
  static class Service {
    UserTransaction user = com.arjuna.ats.jta.UserTransaction.userTransaction();

    @Inject
    TransactionManager manager;

    /** Unlike the injected one, it fires no event when a transaction begins. */
    TransactionManager resource = com.arjuna.ats.jta.TransactionManager.transactionManager();

    @Transactional
    void required(Work work) throws Exception {
      work.run();
    }

    @Transactional(TxType.REQUIRES_NEW)
    void requiresNew(Work work) throws Exception {
      work.run();
    }

    void byUser(Work work) throws Exception {
      user.begin();
      work.run();
      user.commit();
    }

    private static void by(TransactionManager manager, Work work) throws Exception {
      manager.begin();
      work.run();
      manager.commit();
    }

    void byManager(boolean injected, Work work) throws Exception {
      by(injected ? manager : resource, work);
    }

    @UnitOfWork
    void unit(Work work) throws Exception {
      work.run();
    }
  }

  /** Who demarcates the transaction. */
  enum Form {
    HANDLER,
    SERVICE,
    REQUIRES_NEW,
    USER_TRANSACTION,
    MANAGER,
    MANAGER_AS_RESOURCE;

    Class<? extends Scripted> handler() {
      return this == HANDLER || this == REQUIRES_NEW ? OwnTransaction.class : Plain.class;
    }

    void run(Work work) throws Exception {
      switch (this) {
        case HANDLER -> work.run();
        case SERVICE -> service().required(work);
        case REQUIRES_NEW -> service().requiresNew(work);
        case USER_TRANSACTION -> service().byUser(work);
        case MANAGER, MANAGER_AS_RESOURCE -> service().byManager(this == MANAGER, work);
      }
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.bean.supervised-job-worker.shutdown-timeout", "3s"),
        List.of(new TransactionExtension()),
        Jobs.class,
        Plain.class,
        OwnTransaction.class,
        Limited.class,
        Parallel.class,
        Failing.class,
        Account.class,
        Service.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static Service service() {
    return application.get(Service.class);
  }

  private static Job<Void> submit(Class<? extends Scripted> handler, Script script) {
    String id = UUID.randomUUID().toString();
    SCRIPTS.put(id, script);
    return application.get(Jobs.class).of(handler).submit(id, id);
  }

  private static JobStatus outcomeOf(Job<?> job) {
    return await().atMost(SOON).until(job::status, JobStatus::isFinal);
  }

  /** A queue has one permit, so its next job ends after the handler of this one. */
  private void cancel(Class<? extends Scripted> handler, Script script)
      throws InterruptedException {
    Job<Void> job = submit(handler, script);
    waiting.await();
    job.cancel();
    assertThat(outcomeOf(submit(handler, next -> {}))).isEqualTo(JobStatus.SUCCEEDED);
  }

  private void block() throws InterruptedException {
    waiting.countDown();
    gate.acquire();
  }

  private void swallowInterrupt() {
    try {
      block();
    } catch (InterruptedException swallowed) {
      // The handler goes on as if nothing had happened.
    }
  }

  private static void restartWorker() {
    application
        .supervisor()
        .restartChild(
            "supervised-job-worker@" + application.supervisor().localNode().name());
  }

  @ParameterizedTest
  @EnumSource
  void an_attempt_that_succeeds_commits(Form form) {
    Job<Void> job = submit(form.handler(), attempt -> form.run(() -> rows.insert("whole")));

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(rows.committed()).containsExactly("whole");
  }

  @ParameterizedTest
  @EnumSource
  void a_postponed_attempt_commits_nothing_even_if_it_goes_on(Form form) {
    AtomicBoolean first = new AtomicBoolean(true);
    Job<Void> job = submit(
        form.handler(),
        attempt -> form.run(() -> {
          rows.insert(first.get() ? "postponed" : "later");
          if (first.getAndSet(false)) {
            assertThatThrownBy(() -> attempt.postpone(Duration.ofMillis(1)))
                .hasMessageStartingWith("SUPV08983");
          }
        }));

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(rows.committed()).containsExactly("later");
  }

  @ParameterizedTest
  @EnumSource
  void an_interrupt_commits_nothing(Form form) throws InterruptedException {
    cancel(
        form.handler(),
        attempt -> form.run(() -> {
          rows.insert("half");
          block();
        }));

    assertThat(rows.committed()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void a_swallowed_interrupt_commits_nothing(Form form) throws InterruptedException {
    cancel(
        form.handler(),
        attempt -> form.run(() -> {
          rows.insert("half");
          swallowInterrupt();
        }));

    assertThat(rows.committed()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HANDLER")
  void only_the_chunks_before_the_end_commit_and_the_next_one_throws(Form form)
      throws InterruptedException {
    CompletableFuture<String> continued = new CompletableFuture<>();
    cancel(form.handler(), attempt -> {
      form.run(() -> rows.insert("before"));
      swallowInterrupt();
      form.run(() -> rows.insert("after"));
      continued.complete("as if it had committed");
    });

    assertThat(rows.committed()).containsExactly("before");
    assertThat(continued).isNotDone();
  }

  @Test
  void an_end_during_the_flush_of_a_commit_still_prevents_it() throws InterruptedException {
    cancel(OwnTransaction.class, attempt -> {
      rows.insert("late");
      application
          .get(TransactionSynchronizationRegistry.class)
          .registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
              swallowInterrupt();
            }

            @Override
            public void afterCompletion(int status) {}
          });
    });

    assertThat(rows.committed()).isEmpty();
  }

  @Test
  void a_unit_of_work_commits_only_before_the_end() throws InterruptedException {
    Account account = application.supervisor().entities(Account.class).get("ada");
    cancel(Plain.class, attempt -> {
      service().unit(account::deposit);
      service().unit(() -> {
        account.deposit();
        swallowInterrupt();
      });
    });

    assertThat(account.balance()).isEqualTo(1);
  }

  @Test
  void a_handler_that_returns_at_its_time_limit_commits_nothing() {
    Job<Void> job = submit(Limited.class, attempt -> {
      rows.insert("half");
      swallowInterrupt();
    });

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    assertThat(job.info().orElseThrow().failure().orElseThrow()).startsWith("SUPV08920");
    assertThat(rows.committed()).isEmpty();
  }

  @Test
  void a_stop_commits_only_the_attempt_that_finishes_in_time() throws InterruptedException {
    CountDownLatch running = new CountDownLatch(3);
    CountDownLatch stopping = new CountDownLatch(1);
    Job<Void> punctual = submitOnce(running, "punctual", attempt -> stopping.await());
    Job<Void> late = submitOnce(running, "late", attempt -> block());
    Job<Void> polling = submitOnce(running, "polling", attempt -> {
      await().atMost(SOON).until(() -> !attempt.isActive());
      stopping.countDown();
    });
    running.await();

    restartWorker();

    assertThat(List.of(punctual, late, polling))
        .map(AttemptTransactionsTest::outcomeOf)
        .containsOnly(JobStatus.SUCCEEDED);
    assertThat(rows.committed())
        .containsExactlyInAnyOrder("punctual", "late again", "polling again");
  }

  /** Only the first run has the script. */
  private Job<Void> submitOnce(CountDownLatch running, String row, Script script) {
    AtomicBoolean first = new AtomicBoolean(true);
    return submit(Parallel.class, attempt -> {
      if (first.getAndSet(false)) {
        rows.insert(row);
        running.countDown();
        script.run(attempt);
      } else {
        rows.insert(row + " again");
      }
    });
  }

  @Test
  void a_checked_exception_rolls_the_handler_back_unless_it_is_named() {
    for (IOException thrown :
        List.of(new IOException("other"), new FileNotFoundException("named"))) {
      Job<Void> job = submit(OwnTransaction.class, attempt -> {
        rows.insert(thrown.getMessage());
        throw thrown;
      });
      assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    }

    assertThat(rows.committed()).containsExactly("named");
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVICE", "REQUIRES_NEW"})
  void the_checked_exception_of_a_service_commits_as_jta_says(Form form) {
    Job<Void> job = submit(OwnTransaction.class, attempt -> {
      try {
        form.run(() -> {
          rows.insert("declined");
          throw new IOException();
        });
      } catch (IOException handled) {
        rows.insert("noted");
      }
    });

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(rows.committed()).containsExactlyInAnyOrder("declined", "noted");
  }

  private void insertAndHandleFailureOf(Form form) throws Exception {
    rows.insert("own");
    try {
      form.run(() -> {
        rows.insert("refused");
        throw new IllegalArgumentException();
      });
    } catch (IllegalArgumentException handled) {
      // JTA has marked the transaction of the service for rollback.
    }
  }

  @Test
  void a_handler_that_returns_although_its_transaction_cannot_commit_fails_the_attempt() {
    Job<Void> job = submit(OwnTransaction.class, attempt -> insertAndHandleFailureOf(Form.SERVICE));

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    assertThat(job.info().orElseThrow().failure().orElseThrow()).contains("SUPV07045");
    assertThat(rows.committed()).isEmpty();
  }

  @Test
  void a_handler_can_continue_after_the_rollback_of_another_transaction() {
    Job<Void> job =
        submit(OwnTransaction.class, attempt -> insertAndHandleFailureOf(Form.REQUIRES_NEW));

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(rows.committed()).containsExactly("own");
  }

  @Test
  void a_handler_whose_transaction_has_timed_out_fails_the_attempt() {
    Job<Void> job = submit(OwnTransaction.class, attempt -> {
      rows.insert("slow");
      // The transaction manager ends an overdue transaction in this way, on a thread of its own.
      AtomicAction own = (AtomicAction) BasicAction.Current();
      Thread.ofVirtual().start(own::cancel).join();
    });

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    assertThat(job.info().orElseThrow().failure().orElseThrow()).contains("RollbackException");
    assertThat(rows.committed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"SERVICE, again", "REQUIRES_NEW, own"})
  void on_failure_is_called_again_only_if_its_own_transaction_cannot_commit(
      Form form, String committed) {
    Job<Void> job = submit(Failing.class, call -> {
      if (call.attempt() == 1) {
        insertAndHandleFailureOf(form);
      } else {
        rows.insert("again");
      }
    });

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    assertThat(rows.committed()).containsExactly(committed);
  }

  @Test
  void a_service_can_roll_its_own_transaction_back_and_return() {
    Job<Void> dryRun = submit(
        Plain.class,
        attempt -> service().required(() -> {
          rows.insert("trial");
          application.get(TransactionManager.class).setRollbackOnly();
        }));

    assertThat(outcomeOf(dryRun)).isEqualTo(JobStatus.SUCCEEDED);
    assertThat(rows.committed()).isEmpty();
  }

  @Test
  void a_transaction_that_is_left_open_fails_the_attempt() {
    Job<Void> job = submit(Plain.class, attempt -> {
      application.get(TransactionManager.class).begin();
      rows.insert("open");
    });

    assertThat(outcomeOf(job)).isEqualTo(JobStatus.FAILED);
    assertThat(job.info().orElseThrow().failure().orElseThrow())
        .contains("SUPV07040", Plain.class.getName());
    assertThat(rows.committed()).isEmpty();
  }
}
