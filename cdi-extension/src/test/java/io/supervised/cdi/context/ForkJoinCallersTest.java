package io.supervised.cdi.context;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.SingleWorker;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.IdentitySource;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task gets neither the user nor the unit nor the transaction of another one that waits on the same worker. */
class ForkJoinCallersTest {

  private static final int TASKS = Integer.getInteger("callers.tasks", 40);
  private static final Set<String> MANAGER = Set.of("manager");

  private static Application application;
  private static Entities<Account> accounts;
  private static CallerIdentity caller;
  private static Bank bank;

  @AutoClose
  private final SingleWorker worker = new SingleWorker();

  /** Uses nothing of the test class, which would lead to the request, and so off the thread of its caller. */
  @SupervisedEntity
  static class Account {
    static volatile Runnable step = () -> {};

    @Inject
    CallerIdentity user;

    @Keep
    int cents;

    void add(int amount) {
      cents += amount;
    }

    @RolesAllowed("manager")
    void approve() {}

    @Transactional
    void takeStep() {
      step.run();
    }

    String context() {
      return user.name().orElse("anonymous") + " of " + Tenants.CURRENT.get();
    }

    @ReadOnly
    int cents() {
      return cents;
    }
  }

  @ApplicationScoped
  static class Bank {
    @Inject
    Entities<Account> all;

    @UnitOfWork
    public void transfer(String from, String to, Runnable between) {
      all.get(from).add(-1);
      between.run();
      all.get(to).add(1);
    }
  }

  @RequestScoped
  static class Login implements IdentitySource {
    private String user;

    void logIn(String name) {
      user = name;
    }

    @Override
    public Optional<String> name() {
      return Optional.ofNullable(user);
    }

    @Override
    public boolean isInRole(String role) {
      return user != null;
    }
  }

  @ApplicationScoped
  static class Tenants implements CallContextPropagator {
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    @Override
    public String name() {
      return "tenant";
    }

    @Override
    public String capture() {
      return CURRENT.get();
    }

    @Override
    public Scope restore(String value) {
      String outer = CURRENT.get();
      CURRENT.set(value);
      return () -> CURRENT.set(outer);
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new TransactionExtension()),
        Account.class,
        Bank.class,
        Login.class,
        Tenants.class);
    accounts = application.supervisor().entities(Account.class);
    caller = application.get(CallerIdentity.class);
    bank = application.get(Bank.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  /** Queues the tasks from a worker of the common pool, and returns the numbers of those that succeed. */
  private static List<Integer> succeeding(IntConsumer task) throws Exception {
    // With a parallelism of 1, CompletableFuture would replace the pool itself with new threads.
    Executor pool = stage -> ForkJoinPool.commonPool().execute(stage);
    FutureTask<List<CompletableFuture<Boolean>>> job =
        new FutureTask<>(() -> IntStream.range(0, TASKS)
            .mapToObj(number -> CompletableFuture.runAsync(() -> task.accept(number), pool)
                .handle((done, failure) -> failure == null))
            .toList());
    pool.execute(job);
    List<CompletableFuture<Boolean>> outcomes = job.get();
    return IntStream.range(0, TASKS)
        .filter(number -> outcomes.get(number).join())
        .boxed()
        .toList();
  }

  private static List<Integer> evenNumbers() {
    return IntStream.range(0, TASKS).filter(number -> number % 2 == 0).boxed().toList();
  }

  /** Waits as an application does for the answer of a service. */
  private static void askService(CompletableFuture<String> answer) {
    answer.completeOnTimeout("", 5, MILLISECONDS).join();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void each_transfer_of_the_common_pool_has_its_own_outcome(boolean joins) throws Exception {
    List<Integer> committed = succeeding(number ->
        bank.transfer(joins + " from " + number % 7, joins + " to " + number, () -> {
          if (joins) {
            askService(new CompletableFuture<>());
          }
          if (number % 2 == 1) {
            throw new IllegalStateException("overdrawn");
          }
        }));

    assertThat(committed).isEqualTo(evenNumbers());
    assertThat(IntStream.range(0, TASKS)
            .filter(number -> accounts.get(joins + " to " + number).cents() == 1))
        .isEqualTo(committed);
    assertThat(IntStream.range(0, 7)
            .map(payer -> accounts.get(joins + " from " + payer).cents())
            .sum())
        .isEqualTo(-committed.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void each_anonymous_task_of_the_common_pool_is_denied(boolean joins) throws Exception {
    assertThat(succeeding(number -> {
          Account account = accounts.get(joins + " approved " + number);
          if (number % 2 == 1) {
            account.approve();
            return;
          }
          caller.runAs("billing", MANAGER, () -> {
            if (joins) {
              askService(new CompletableFuture<>());
            }
            account.approve();
          });
        }))
        .isEqualTo(evenNumbers());
  }

  @Test
  void a_task_that_a_unit_joins_commits_on_its_own() throws Exception {
    Throwable thrown = worker.call(() -> {
      ForkJoinTask<?> other =
          ForkJoinTask.adapt(() -> bank.transfer("c", "d", () -> {})).fork();
      return catchThrowable(() -> bank.transfer("a", "b", () -> {
        other.join();
        throw new IllegalStateException("overdrawn");
      }));
    });

    assertThat(thrown).hasMessage("overdrawn");
    assertThat(List.of("a", "b", "c", "d"))
        .map(id -> accounts.get(id).cents())
        .containsExactly(0, 0, -1, 1);
  }

  @Test
  void a_task_that_a_local_call_joins_has_neither_its_user_nor_its_activation() throws Exception {
    Account account = accounts.get("local");
    account.add(1);
    Throwable thrown = worker.call(() -> {
      ForkJoinTask<Throwable> other = ForkJoinTask.adapt(() -> {
            assertThat(application.supervisor().currentActivation()).isEmpty();
            return catchThrowable(accounts.get("other")::approve);
          })
          .fork();
      Account.step = other::join;
      caller.runAs("billing", MANAGER, () -> inRequest(account::takeStep));
      return other.join();
    });

    assertThat(thrown).isInstanceOf(CallDeniedException.class);
  }

  @Test
  void a_task_that_a_local_call_joins_passes_on_neither_its_login_nor_its_values()
      throws Exception {
    Account account = accounts.get("logged in");
    Account other = accounts.get("asked");
    List<String> contexts = new CopyOnWriteArrayList<>();
    worker.call(() -> {
      ForkJoinTask<String> task = ForkJoinTask.adapt(other::context).fork();
      Account.step = () -> contexts.addAll(List.of(task.join(), other.context()));
      Tenants.CURRENT.set("acme");
      inRequest(() -> {
        application.get(Login.class).logIn("ada");
        account.takeStep();
      });
      return account;
    });

    assertThat(contexts).containsExactly("anonymous of null", "ada of acme");
  }

  @Test
  void a_worker_can_still_run_the_stage_that_it_has_begun_before_a_call() throws Exception {
    assertThat(worker.call(() -> {
          CompletableFuture<Integer> price =
              worker.<Integer>newFuture().completeAsync(() -> 42, worker.pool());
          bank.transfer("e", "f", () -> {});
          return caller.callAs("billing", MANAGER, () -> accounts.get("f").cents() + price.join());
        }))
        .isEqualTo(43);
  }

  @Test
  void a_queued_stage_does_not_run_in_the_transaction_of_a_local_call() throws Exception {
    TransactionSynchronizationRegistry registry =
        application.get(TransactionSynchronizationRegistry.class);
    Account account = accounts.get("transactional");
    account.add(1);
    Account.step = () -> askService(worker.newFuture());
    CompletableFuture<Integer> status = new CompletableFuture<>();
    worker.call(() -> {
      var _ = status.completeAsync(registry::getTransactionStatus, worker.pool());
      inRequest(account::takeStep);
      return account;
    });

    assertThat(status.join()).isEqualTo(Status.STATUS_NO_TRANSACTION);
  }

  /** A caller with a request runs a local call itself, even if the child is not yet idle. */
  private static void inRequest(Runnable call) {
    RequestContextController request = application.get(RequestContextController.class);
    request.activate();
    try {
      call.run();
    } finally {
      request.deactivate();
    }
  }
}
