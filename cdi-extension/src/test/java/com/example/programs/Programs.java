package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.child.mailbox.Mailbox;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Gives each program two new accounts, threads, and a way to make its unit meet a lock. */
@Tag("slow")
@Tag("gate")
@Isolated("All nodes of a JVM share the log.")
@ExtendWith(Deployment.class)
abstract class Programs {

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  final String payer = "payer-" + NUMBERS.incrementAndGet();
  final String payee = "payee-" + NUMBERS.incrementAndGet();
  final ExecutorService threads = Executors.newCachedThreadPool();
  Supervisor supervisor;
  Entities<Account> accounts;
  private ClusterSupervisor node;
  private Rival rival;

  interface Action {
    void run() throws Exception;
  }

  @ApplicationScoped
  public static class Rival {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void lock(String id) {
      accounts.get("rival-of-" + id).deposit(0);
      accounts.get(id).deposit(0);
      Pause.at(id);
    }
  }

  @BeforeEach
  void openAccounts(Supervisor supervisor, ClusterSupervisor node, Rival rival) {
    this.node = node;
    this.supervisor = supervisor;
    this.rival = rival;
    accounts = supervisor.entities(Account.class);
    accounts.get(payer).deposit(0);
    accounts.get(payee).deposit(0);
  }

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  /** Runs a unit that withdraws once from the payer and then calls the payee, which an older unit locks at first. The unit must be repeated. */
  void inConflict(Action unit) throws Exception {
    inConflict(unit, () -> {});
  }

  /** Also runs an action on another thread than the unit, after its first attempt and before its last. */
  void inConflict(Action unit, Action meanwhile) throws Exception {
    assertThat(behindOlderUnit(unit, meanwhile)).as("the unit has run again").isTrue();
  }

  /** As {@link #inConflict}, for a unit that must run once, and wait for the lock. */
  void waitingInConflict(Action unit) throws Exception {
    waitingInConflict(unit, () -> {});
  }

  /** Also runs an action on another thread while the unit waits. */
  void waitingInConflict(Action unit, Action meanwhile) throws Exception {
    assertThat(behindOlderUnit(unit, meanwhile)).as("the unit has run again").isFalse();
  }

  private boolean behindOlderUnit(Action unit, Action meanwhile) throws Exception {
    Future<?> older;
    Future<?> younger;
    boolean repeated;
    try (Pause pause = new Pause(payee)) {
      older = start(() -> rival.lock(payee));
      pause.awaitArrivals(1);
      long locked = System.currentTimeMillis();
      until(() -> System.currentTimeMillis() > locked);
      younger = start(unit);
      repeated = awaitRepetitionOrWait(younger);
      meanwhile.run();
      awaitRepetitionOrWait(younger);
    }
    resultOf(older);
    resultOf(younger);
    return repeated;
  }

  private boolean awaitRepetitionOrWait(Future<?> unit) {
    int expected = Account.withdrawalsOf(payer) + 2;
    Mailbox locked = DeliveryControl.node(node)
        .orElseThrow()
        .parts()
        .children
        .host
        .activationOf("account/" + payee)
        .orElseThrow()
        .mailbox();
    until(
        () -> unit.isDone() || Account.withdrawalsOf(payer) >= expected || locked.hasWaitingCall());
    return !locked.hasWaitingCall() && Account.withdrawalsOf(payer) >= expected;
  }

  Future<?> start(Action action) {
    return threads.submit(() -> {
      action.run();
      return null;
    });
  }

  /** Returns once the action has ended or its thread waits, as it does for a busy entity. */
  Future<?> startUntilBlocked(Action action) throws Exception {
    CompletableFuture<Thread> begun = new CompletableFuture<>();
    Future<?> outcome = start(() -> {
      begun.complete(Thread.currentThread());
      action.run();
    });
    Thread thread = resultOf(begun);
    until(() -> outcome.isDone() || isWaiting(thread));
    return outcome;
  }

  static boolean isWaiting(Thread thread) {
    return Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING).contains(thread.getState());
  }

  List<Future<?>> startEach(int count, IntConsumer request) {
    return IntStream.range(0, count)
        .<Future<?>>mapToObj(number -> start(() -> request.accept(number)))
        .toList();
  }

  static void awaitAll(List<? extends Future<?>> outcomes) throws Exception {
    for (Future<?> outcome : outcomes) {
      resultOf(outcome);
    }
  }

  static <T> T resultOf(Future<T> outcome) throws Exception {
    return outcome.get(2 * Deployment.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  static void until(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Deployment.PATIENCE)
        .until(condition);
  }

  long balanceOf(String id) {
    return accounts.get(id).balance();
  }

  void assertMoved(long cents) {
    assertThat(List.of(balanceOf(payer), balanceOf(payee)))
        .as("the balances of the payer and the payee")
        .containsExactly(100 - cents, 100 + cents);
  }
}
