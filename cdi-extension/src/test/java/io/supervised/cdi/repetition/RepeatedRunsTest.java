package io.supervised.cdi.repetition;

import static io.supervised.cdi.repetition.RepeatingBeans.accounts;
import static io.supervised.cdi.repetition.RepeatingBeans.body;
import static io.supervised.cdi.repetition.RepeatingBeans.threads;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.UnitAbortedException;
import io.supervised.cdi.Application;
import io.supervised.cdi.repetition.RepeatingBeans.Account;
import io.supervised.cdi.repetition.RepeatingBeans.Bank;
import io.supervised.cdi.repetition.RepeatingBeans.BoundRepeater;
import io.supervised.cdi.repetition.RepeatingBeans.Fee;
import io.supervised.cdi.repetition.RepeatingBeans.Order;
import io.supervised.cdi.repetition.RepeatingBeans.Service;
import io.supervised.cdi.repetition.RepeatingBeans.Veto;
import io.supervised.engine.testing.TestTimeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A method runs again, after a conflict or by an interceptor. */
@Tag("proves:units")
class RepeatedRunsTest {

  private static Application application;
  private static Bank bank;

  private final String id = UUID.randomUUID().toString();
  private final Account own = accounts.get(id);
  private final Account other = accounts.get("other " + id);
  private final AtomicInteger runs = new AtomicInteger();

  enum Coordinator {
    BEAN,
    ENTITY
  }

  @BeforeAll
  static void start() {
    application = WithFaultTolerance.start(
        Bank.class.getClassLoader(),
        Stream.of(
            Account.class, Bank.class, BoundRepeater.class, Fee.class, Veto.class, Service.class));
    accounts = application.supervisor().entities(Account.class);
    bank = application.get(Bank.class);
    threads = Executors.newCachedThreadPool();
  }

  @AfterAll
  static void stop() {
    threads.shutdown();
    application.close();
  }

  @BeforeEach
  void transferWithOneFailure() {
    body = account -> {
      account.add(-10);
      other.add(10);
      failOnce();
    };
  }

  private void failOnce() {
    if (runs.incrementAndGet() == 1) {
      throw new IllegalArgumentException("no exchange rate");
    }
  }

  private void call(Coordinator coordinator, Consumer<Account> ofBean, Consumer<Account> ofEntity) {
    (coordinator == Coordinator.BEAN ? ofBean : ofEntity).accept(own);
  }

  private void plainUnit(Coordinator coordinator) {
    call(coordinator, stub -> bank.run(() -> body.accept(stub)), Account::plain);
  }

  private void assertBalances(int ofOwn, int ofOther) {
    assertThat(List.of(own.cents(), other.cents())).containsExactly(ofOwn, ofOther);
  }

  private static long conflicts() {
    return application.supervisor().unitCounts().orElseThrow().conflicts();
  }

  /** Runs work while an older unit holds the other account, until that has caused a conflict. */
  private void withConflict(Runnable work) {
    long before = conflicts();
    CompletableFuture<Long> locked = new CompletableFuture<>();
    CompletableFuture<Void> holder = CompletableFuture.runAsync(
        () -> bank.run(() -> {
          other.add(0);
          locked.complete(System.currentTimeMillis());
          await().pollInterval(Duration.ofMillis(5)).until(() -> conflicts() > before);
        }),
        threads);
    await()
        .pollInterval(Duration.ofMillis(2))
        .until(() -> locked.join() < System.currentTimeMillis());
    try {
      work.run();
    } finally {
      holder.join();
    }
  }

  /** Returns once the tasks that are due have run. */
  private int centsAfterTasks() {
    own.addSoon(1_000_000);
    return await().until(own::cents, cents -> cents > 500_000) - 1_000_000;
  }

  @ParameterizedTest
  @EnumSource
  void a_retry_starts_from_the_unchanged_state(Coordinator coordinator) {
    call(coordinator, bank::retried, Account::retried);
    assertBalances(-10, 10);
  }

  @ParameterizedTest
  @EnumSource
  void so_does_a_repetition_by_any_other_interceptor(Coordinator coordinator) {
    call(coordinator, bank::twice, Account::twice);
    assertBalances(-10, 10);
  }

  @Test
  void a_retried_unit_keeps_its_key() {
    bank.keyed(id);
    bank.keyed(id);
    assertBalances(-10, 10);
  }

  @ParameterizedTest
  @EnumSource
  void a_fallback_commits_only_its_own_changes(Coordinator coordinator) {
    call(coordinator, bank::replaced, Account::replaced);
    body = account -> {
      account.add(-10);
      other.refuse();
    };
    call(coordinator, bank::replaced, Account::replaced);
    assertBalances(2, 0);
  }

  @Test
  void a_run_that_returns_after_its_timeout_commits_nothing() {
    body = account -> {
      other.add(10);
      while (!Thread.currentThread().isInterrupted()) {
        LockSupport.park();
      }
    };
    assertBalances(0, 0);
    bank.limited(own);
    assertBalances(1, 0);
  }

  @Test
  void a_plain_method_of_an_entity_loses_the_state_reminders_and_tasks_of_a_failed_run() {
    body = account -> {
      account.add(10);
      account.addSoon(100);
      account.remind(UUID.randomUUID().toString());
      failOnce();
    };
    for (Runnable call : List.<Runnable>of(
        own::retriedAlone,
        own::twiceAlone,
        own::replacedAlone,
        () -> bank.run(own::retriedAlone))) {
      runs.set(0);
      call.run();
    }
    assertThat(centsAfterTasks()).isEqualTo(331);
    assertThat(own.reminders()).isEqualTo(3);
  }

  @Test
  void the_task_of_a_call_that_fails_outside_a_unit_still_runs_once() {
    body = account -> {
      account.addSoon(100);
      account.refuse();
    };
    assertThatThrownBy(own::retriedAlone).hasMessage("refused");
    assertThat(centsAfterTasks()).isEqualTo(100);
  }

  @Test
  void a_retry_retains_the_change_of_an_outer_interceptor_and_gets_its_arguments_again() {
    body = account -> failOnce();
    own.chargedAlone();
    runs.set(0);
    own.drainInUnit(new ArrayDeque<>(List.of(10, 500)));
    assertBalances(9, 0);
  }

  @Test
  void outside_a_unit_a_retry_continues_with_a_changed_argument_only_if_nothing_was_undone() {
    body = account -> failOnce();

    assertThatThrownBy(() -> own.drain(new ArrayDeque<>(List.of(10, 500))))
        .hasMessageStartingWith("SUPV08625");
    runs.set(0);
    own.payEach(other, new ArrayDeque<>(List.of(10, 500)));

    assertBalances(0, 510);
  }

  @Test
  void a_nested_method_is_repeated_if_the_unit_has_called_nothing_before() {
    bank.run(() -> bank.helper(own));
    runs.set(0);
    bank.run(() -> bank.retried(own));
    assertBalances(-20, 20);
  }

  @Test
  void a_run_that_cannot_be_rolled_back_alone_fails_the_unit() {
    for (Runnable call : List.<Runnable>of(
        () -> bank.charged(own),
        () -> bank.run(own::retriedAlone),
        () -> bank.run(() -> bank.lenientHelper(own)),
        () -> bank.run(() -> {
          own.add(1);
          bank.helper(own);
        }))) {
      runs.set(0);
      assertThatThrownBy(call::run)
          .hasMessageStartingWith("SUPV08612")
          .hasRootCauseMessage("no exchange rate");
    }
    assertBalances(0, 0);
  }

  @Test
  void a_run_without_changes_can_fail_anywhere() {
    body = account -> {
      failOnce();
      other.add(10);
    };
    bank.charged(own);
    runs.set(0);
    bank.run(() -> {
      own.add(5);
      bank.lenientHelper(own);
    });
    assertBalances(5, 10);
  }

  @Test
  void an_asynchronous_unit_runs_on_its_thread() {
    assertThat(bank.later(own, true).toCompletableFuture().join())
        .isNotSameAs(Thread.currentThread());
    assertThatThrownBy(bank.later(own, false).toCompletableFuture()::join)
        .hasRootCauseMessage("declined");
    assertBalances(-10, 10);
  }

  @ParameterizedTest
  @EnumSource
  void a_conflict_opens_no_circuit_breaker(Coordinator coordinator) {
    runs.set(1);
    withConflict(() -> call(coordinator, bank::guarded, Account::guarded));
    assertBalances(-10, 10);
  }

  @Test
  void a_retry_repeats_unchanged_values_of_any_size_and_objects_that_are_no_values() {
    for (Object argument :
        List.of(new Order(), new ArrayList<>(Collections.nCopies(5_000, 1)), new Random())) {
      runs.set(0);
      bank.retriedWith(argument, same -> body.accept(own));
    }

    assertBalances(-30, 30);
  }

  @Test
  void a_retry_or_a_fallback_does_not_get_a_changed_value_or_a_cursor() {
    Queue<Integer> amounts = new ArrayDeque<>(Collections.nCopies(5_000, 1));
    for (Runnable call : List.<Runnable>of(
        () -> bank.retriedWith(amounts, queue -> payAndFailOnce(queue.remove())),
        () -> bank.retriedWith(List.of(1, 2).iterator(), cursor -> payAndFailOnce(cursor.next())),
        () -> bank.payFirst(own, amounts))) {
      runs.set(0);

      assertThatThrownBy(call::run)
          .isInstanceOf(UnitAbortedException.class)
          .hasRootCauseMessage("no exchange rate");
    }

    assertThat(amounts).hasSize(4_998);
    assertBalances(0, 0);
  }

  private void payAndFailOnce(int cents) {
    other.add(cents);
    failOnce();
  }

  @ParameterizedTest
  @EnumSource
  void a_repeated_attempt_leaves_no_task(Coordinator coordinator) {
    own.add(0);
    body = account -> {
      account.addSoon(10);
      other.add(-10);
    };
    withConflict(() -> plainUnit(coordinator));
    assertThat(centsAfterTasks()).isEqualTo(10);
  }

  @ParameterizedTest
  @EnumSource
  void a_remembered_task_survives_a_conflict_and_a_cancellation_that_is_rolled_back(
      Coordinator coordinator) {
    own.add(0);
    body = account -> {
      account.startBonus();
      other.add(1);
    };
    withConflict(() -> plainUnit(coordinator));
    body = account -> {
      account.stopBonus();
      other.refuse();
    };
    assertThatThrownBy(() -> plainUnit(coordinator)).hasMessage("refused");
    int before = own.cents();
    await().until(() -> own.cents() > before + 1);
    own.stopBonus();
  }

  @Test
  void an_entity_can_call_itself_in_a_unit() {
    body = account -> {
      account.add(-10);
      own.add(own.cents() + 25);
    };
    own.plain();
    bank.run(own::plain);
    body = account -> {
      own.add(1);
      assertThatThrownBy(own::refuse).hasMessage("refused");
    };
    assertThatThrownBy(own::plain).hasMessage("refused");
    assertBalances(15, 0);
  }

  @Test
  void an_entity_can_call_itself_while_it_is_being_restarted() {
    FutureTask<Boolean> restart =
        new FutureTask<>(() -> application.supervisor().restartChild("account/" + id), true);
    body = account -> {
      new Thread(restart).start();
      await().atMost(TestTimeouts.SOON).until(() -> !account.context.isActive());
      own.add(5);
    };
    own.plain();
    assertThat(restart).succeedsWithin(TestTimeouts.SOON);
    assertBalances(5, 0);
  }

  @Test
  void a_parallel_stream_as_an_argument_is_refused() {
    bank.payAll(Stream.of(own));

    assertThatThrownBy(() -> bank.payAll(Stream.of(own).parallel()))
        .hasMessageStartingWith("SUPV08603");
    bank.with(
        Stream.of(1, 2).parallel(),
        amounts -> other.add(amounts.mapToInt(cents -> cents).sum()));
    assertBalances(1, 3);
  }

  @Test
  void an_entity_that_passes_itself_to_a_unit_is_rolled_back_if_that_fails() {
    body = account -> {
      account.add(100);
      bank.transfer(account, account.notes, other);
      assertThatThrownBy(() -> bank.with(account, payer -> {
            payer.add(-50);
            payer.notes.clear();
            other.refuse();
          }))
          .hasMessage("refused");
      assertThat(account.notes).containsExactly("paid");
      account.notes.add("declined");
      bank.retriedWith(account, payer -> {
        payer.add(-1);
        failOnce();
      });
    };

    own.alone();

    assertBalances(89, 10);
    assertThat(own.reminders()).isOne();
  }

  @Test
  void an_entity_cannot_commit_a_change_of_an_object_that_such_a_rollback_has_replaced() {
    body = account -> {
      List<String> notes = account.notes;
      account.add(100);
      assertThatThrownBy(() -> bank.with(notes, same -> {
            same.add("paid");
            other.refuse();
          }))
          .hasMessage("refused");
      notes.add("declined");
    };

    assertThatThrownBy(own::alone).hasMessageStartingWith("SUPV08624");

    assertBalances(0, 0);
  }

  @Test
  void a_run_that_has_called_only_a_getter_or_has_been_refused_is_undone() {
    body = account -> {
      account.add(other.fee());
      if (runs.incrementAndGet() == 1) {
        other.refuse();
      }
    };

    own.retriedAlone();

    assertBalances(3, 0);
  }

  @Test
  void the_interceptor_of_a_service_without_entities_is_noticed() {
    bank.run(() -> application.get(Service.class).twice(own));

    assertBalances(-10, 10);
  }

  private static void swallowInterrupt() {
    while (!Thread.interrupted()) {
      LockSupport.park();
    }
  }

  @Test
  void a_run_that_swallows_its_timeout_never_commits_with_its_fallback() {
    assertBalances(0, 0);
    body = account -> {
      account.add(10);
      swallowInterrupt();
    };
    assertThatThrownBy(own::limitedAlone).hasMessageStartingWith("SUPV08618");
    bank.optional(own);
    assertBalances(0, 0);

    body = account -> swallowInterrupt();
    own.limitedAlone();
    bank.limited(own);
    assertBalances(2, 0);
  }

  @Test
  void a_run_that_an_inner_interceptor_fails_afterwards_is_undone() {
    runs.set(1);

    bank.vetoed(own);

    assertBalances(1, 0);
  }

  @Test
  void an_asynchronous_run_does_not_commit_after_its_timeout() {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    long aborts = application.supervisor().unitCounts().orElseThrow().aborts();
    body = account -> {
      if (runs.incrementAndGet() == 1) {
        answered.join();
      }
      account.add(10);
    };

    assertThat(bank.laterInTime(own)).succeedsWithin(TestTimeouts.SOON);
    answered.complete(true);

    await()
        .atMost(TestTimeouts.SOON)
        .until(() -> application.supervisor().unitCounts().orElseThrow().aborts()
            >= aborts + runs.get() - 1);
    assertBalances(10, 0);
  }
}
