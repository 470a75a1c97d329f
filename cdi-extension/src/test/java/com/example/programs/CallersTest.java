package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Callers that arrive in bursts, repeat their requests, or are interrupted. */
class CallersTest extends Programs {

  @ApplicationScoped
  public static class Bank {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void transfer(String from, String to, long cents) {
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }

    @UnitOfWork
    public long total(String one, String other) {
      return accounts.get(one).balance() + accounts.get(other).balance();
    }

    @UnitOfWork
    public void collectFees(String month, List<String> ids) {
      for (String id : ids) {
        accounts.get(id).charge(month, 3);
      }
    }
  }

  @Test
  void transfers_run_in_both_directions(Bank bank) throws Exception {
    awaitAll(startEach(8, number -> {
      bank.transfer(payer, payee, 3);
      bank.transfer(payee, payer, 1);
    }));
    assertMoved(16);
  }

  @Test
  void an_audit_between_transfers_always_sees_the_total(Bank bank) throws Exception {
    awaitAll(startEach(8, number -> {
      bank.transfer(payer, payee, 1);
      assertThat(bank.total(payee, payer)).isEqualTo(200);
    }));
    assertMoved(8);
  }

  @ApplicationScoped
  public static class Payroll {
    @Inject
    Bank bank;

    public void pay(String from, String to, List<Long> wages) {
      wages.parallelStream().forEach(cents -> bank.transfer(from, to, cents));
    }
  }

  @Test
  void a_parallel_stream_runs_one_unit_for_each_element(Payroll payroll) {
    payroll.pay(payer, payee, List.of(1L, 2L, 3L, 4L, 5L, 6L));
    assertMoved(21);
  }

  @Test
  void a_burst_of_calls_creates_its_entities() throws Exception {
    List<String> ids =
        IntStream.range(0, 200).mapToObj(number -> payer + "-" + number).toList();
    awaitAll(ids.stream()
        .map(id -> accounts.child(id).runAsync(account -> account.deposit(1)).toCompletableFuture())
        .toList());
    assertThat(ids).allMatch(id -> balanceOf(id) == 101);
  }

  @Test
  void a_read_follows_a_burst_of_one_way_calls() {
    for (int sent = 0; sent < 300; sent++) {
      accounts.child(payee).cast(account -> account.deposit(1));
    }
    assertThat(balanceOf(payee)).isEqualTo(400);
  }

  @Test
  void a_burst_of_duplicates_charges_once() throws Exception {
    awaitAll(startEach(16, number -> accounts.get(payer).charge("order", 10)));
    assertThat(balanceOf(payer)).isEqualTo(90);
  }

  @Test
  void a_keyed_batch_runs_again_unchanged(Bank bank) throws Exception {
    inConflict(() -> bank.collectFees("May", List.of(payer, payee)));
    bank.collectFees("May", List.of(payer, payee));
    assertThat(List.of(balanceOf(payer), balanceOf(payee))).containsOnly(97L);
  }

  @SupervisedEntity
  public static class Locker {
    @Keep
    private boolean taken;

    public void clean(String pause) {
      Pause.at(pause);
    }

    public void take() {
      taken = true;
    }

    public void vacate() {
      taken = false;
    }

    public boolean isTaken() {
      return taken;
    }
  }

  @ApplicationScoped
  public static class Reception {
    @Inject
    Entities<Account> accounts;

    @Inject
    Entities<Locker> lockers;

    @UnitOfWork
    public void cancel(String id, CountDownLatch vacating) {
      vacating.countDown();
      lockers.get(id).vacate();
    }

    @UnitOfWork
    public void refundAndCancel(String id, CountDownLatch vacating) {
      accounts.get(id).deposit(1);
      vacating.countDown();
      lockers.get(id).vacate();
    }
  }

  /** Interrupts a guest who waits for a busy locker. The clean-up counts down just before it calls that locker. */
  private boolean isTakenAfterInterruption(Consumer<CountDownLatch> cleanUp) throws Exception {
    Locker locker = supervisor.entities(Locker.class).get(payer);
    assertThat(locker.isTaken()).isFalse();
    CountDownLatch vacating = new CountDownLatch(1);
    AtomicReference<Thread> guest = new AtomicReference<>();
    List<Future<?>> calls = new ArrayList<>();
    try (Pause pause = new Pause(payer)) {
      calls.add(start(() -> locker.clean(payer)));
      pause.awaitArrivals(1);
      calls.add(startUntilBlocked(() -> {
        guest.set(Thread.currentThread());
        assertThatThrownBy(locker::take).isInstanceOf(SupervisedException.class);
        assertThat(Thread.interrupted()).isTrue();
        cleanUp.accept(vacating);
      }));
      guest.get().interrupt();
      until(() -> vacating.getCount() == 0 && isWaiting(guest.get()));
    }
    awaitAll(calls);
    return locker.isTaken();
  }

  @Test
  void a_call_cleans_up_after_an_interrupted_call() throws Exception {
    Locker locker = supervisor.entities(Locker.class).get(payer);
    boolean taken = isTakenAfterInterruption(vacating -> {
      vacating.countDown();
      locker.vacate();
    });
    assertThat(taken).isFalse();
  }

  @Test
  void the_first_call_of_a_unit_cleans_up_after_an_interrupted_call(Reception reception)
      throws Exception {
    assertThat(isTakenAfterInterruption(vacating -> reception.cancel(payer, vacating)))
        .isFalse();
  }

  @Test
  void a_later_call_of_a_unit_cleans_up_after_an_interrupted_call(Reception reception)
      throws Exception {
    assertThat(isTakenAfterInterruption(vacating -> reception.refundAndCancel(payer, vacating)))
        .isFalse();
    assertThat(balanceOf(payer)).isEqualTo(101);
  }
}
