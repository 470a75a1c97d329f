package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.Creates;
import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.OutcomeUnknownException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stage that does not complete releases its entity at the deadline. */
@Tag("nodes")
class PendingStagesTest {
  private static final Map<String, CompletableFuture<Integer>> APPROVALS =
      new ConcurrentHashMap<>();
  private static Application application;
  private static Entities<Account> accounts;

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Keep
    int balance;

    private transient int reads;

    int add(int amount) {
      return balance += amount;
    }

    @ReadOnly
    int reads() {
      return ++reads;
    }

    @ReadOnly
    int reminders() {
      return self.reminders().size();
    }

    @ReadOnly
    @Deadline("1s")
    CompletionStage<Integer> awaitApproval() {
      return approval(self.id());
    }

    @Concurrent
    @ReadOnly
    CompletionStage<Integer> watchApproval() {
      return approval(self.id());
    }

    @Deadline("1s")
    CompletionStage<Integer> borrow(@IdempotencyKey String key) {
      balance += 100;
      self.remind("repay", Duration.ofDays(1), 100);
      return approval(self.id()).thenApply(amount -> balance += amount);
    }

    void creditSoon(Object message) {
      self.remind("credit", Duration.ZERO, message);
    }

    @Receive
    @Deadline("1s")
    CompletionStage<Integer> credit(Integer amount) {
      balance += amount;
      return approval(self.id());
    }

    @Receive
    CompletionStage<Integer> unlimited(String text) {
      balance++;
      return approval(self.id());
    }
  }

  @SupervisedEntity
  static class Loan {
    @Keep
    int amount;

    @Creates
    @Deadline("1s")
    CompletionStage<Integer> open() {
      amount += 100;
      return approval("loan").thenApply(approved -> amount);
    }

    @ReadOnly
    int amount() {
      return amount;
    }
  }

  private static CompletableFuture<Integer> approval(String id) {
    return APPROVALS.computeIfAbsent(id, first -> new CompletableFuture<>());
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(), Map.of("supervised.call.stuck-after", "2s"), Account.class, Loan.class);
    accounts = application.supervisor().entities(Account.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static void awaitLog(LogBook log, String id, String method) {
    await()
        .atMost(SOON)
        .until(() ->
            log.lines().stream().anyMatch(line -> line.contains(id) && line.contains(method)));
  }

  private static void assertTimesOut(CompletionStage<?> call) {
    assertThat(call)
        .failsWithin(SOON)
        .withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void a_read_releases_the_same_instance_and_leaves_its_future_to_others() {
    Account account = accounts.get("read");
    account.reads();
    CompletionStage<Integer> watching = account.watchApproval();
    try (LogBook log = new LogBook("io.supervised.child")) {
      assertTimesOut(account.awaitApproval());

      assertThat(account.reads()).isEqualTo(2);
      awaitLog(log, "SUPV07412", "awaitApproval");
    }
    approval("read").complete(7);
    assertThat(watching).succeedsWithin(SOON).isEqualTo(7);
  }

  @Test
  void a_change_is_discarded_together_with_its_late_continuation_and_its_key() {
    Account account = accounts.get("change");
    account.add(1);
    try (LogBook log = new LogBook("io.supervised.child")) {
      CompletionStage<Integer> loan = account.borrow("loan");

      assertThat(account.add(1)).isEqualTo(2);
      assertTimesOut(loan);
      awaitLog(log, "SUPV07411", "borrow");
    }
    approval("change").complete(10);

    assertThat(account.add(1)).isEqualTo(3);
    assertThat(account.reminders()).isZero();
    assertThat(accounts.child("change").within(SOON).proxy().borrow("loan"))
        .succeedsWithin(SOON)
        .isEqualTo(113);
  }

  @Test
  void a_creation_that_expires_leaves_no_entity() {
    Child<Loan> child = application.supervisor().entities(Loan.class).child(1);
    Loan loan = child.within(SOON).proxy();

    // The deadline includes the activation, so an attempt may end before the method runs.
    await().atMost(SOON).until(() -> {
      assertThat(child.proxy().open()).failsWithin(SOON);
      return APPROVALS.containsKey("loan");
    });

    assertThatThrownBy(loan::amount).isInstanceOf(NoSuchChildException.class);
    approval("loan").complete(0);
    assertThat(loan.open()).succeedsWithin(SOON).isEqualTo(100);
  }

  @Test
  void a_reminder_with_a_deadline_is_retried() {
    Account account = accounts.get("reminder");
    try (LogBook log = new LogBook("io.supervised.child")) {
      account.creditSoon(5);
      awaitLog(log, "SUPV07411", "credit");
    }

    approval("reminder").complete(0);

    await().atMost(SOON).until(() -> account.reminders() == 0);
    assertThat(account.add(0)).isEqualTo(5);
  }

  @Test
  void a_reminder_without_a_deadline_is_reported_and_commits_when_it_completes() {
    Account account = accounts.get("unlimited");
    FutureTask<Integer> waiting = new FutureTask<>(() -> account.add(0));
    try (LogBook log = new LogBook("io.supervised.child")) {
      account.creditSoon("any time");
      awaitLog(log, "SUPV08868", "unlimited()");
      assertThat(log.lines()).noneMatch(line -> line.matches("SUPV07413.*unlimited.*"));

      new Thread(waiting, "caller").start();
      awaitLog(log, "SUPV07413", "unlimited()");
    }

    approval("unlimited").complete(0);

    assertThat(waiting).succeedsWithin(SOON).isEqualTo(1);
  }
}
