package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Code that only resembles a mistake: its tasks call no entity, and its lambdas get no stub. */
class LookAlikesTest extends Programs {

  public record Attempted(String payer) {}

  @ApplicationScoped
  public static class Journal {
    private final ExecutorService writer = Executors.newSingleThreadExecutor();
    private final Set<String> lines = ConcurrentHashMap.newKeySet();

    public void log(String line) {
      writer.execute(() -> lines.add(line));
    }

    public boolean has(String line) {
      return lines.contains(line);
    }

    void on(@ObservesAsync Attempted event) {
      lines.add(event.payer());
    }

    @PreDestroy
    void stop() {
      writer.shutdownNow();
    }
  }

  @ApplicationScoped
  public static class LoggingBank {
    @Inject
    Entities<Account> accounts;

    @Inject
    Journal journal;

    @UnitOfWork
    public void transfer(String from, String to) {
      journal.log(from);
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @UnitOfWork
    public void pay(String from, String to) {
      journal.log(from);
      accounts.get(from).pay(accounts.get(to), 10);
    }

    @UnitOfWork
    public void payEach(String from, List<String> ids) {
      journal.log(from);
      accounts.get(from).payEach(ids.stream().map(accounts::get).toList(), 10);
    }
  }

  @Test
  void a_unit_logs_in_the_background(LoggingBank bank, Journal journal) throws Exception {
    inConflict(() -> bank.transfer(payer, payee));
    until(() -> journal.has(payer));
    assertMoved(10);
  }

  @Test
  void a_logging_unit_passes_a_stub_to_an_entity(LoggingBank bank) {
    bank.pay(payer, payee);
    assertMoved(10);
  }

  @Test
  void a_logging_unit_passes_a_list_of_stubs(LoggingBank bank) throws Exception {
    inConflict(() -> bank.payEach(payer, List.of(payee, payee)));
    assertMoved(20);
  }

  @ApplicationScoped
  public static class NotifyingBank {
    @Inject
    Entities<Account> accounts;

    @Inject
    Event<Attempted> attempts;

    private final Map<String, Account> stubs = new ConcurrentHashMap<>();

    public Account account(String id) {
      return stubs.computeIfAbsent(id, accounts::get);
    }

    @UnitOfWork
    public void pay(String from, String to, long cents) {
      announce(from);
      account(from).pay(account(to), cents);
    }

    @UnitOfWork
    public void advance(String from, String to, long cents) {
      announce(from);
      account(to).deposit(cents);
      Pause.at(from);
      account(from).withdraw(cents);
    }

    private void announce(String from) {
      var _ = attempts.fireAsync(new Attempted(from));
    }
  }

  @Test
  void a_notifying_unit_passes_a_cached_stub(NotifyingBank bank, Journal journal) throws Exception {
    inConflict(() -> bank.pay(payer, payee, 10));
    until(() -> journal.has(payer));
    assertMoved(10);
  }

  @Test
  void a_deposit_through_a_cached_stub_outlasts_a_failing_unit(NotifyingBank bank)
      throws Exception {
    Future<?> unit;
    Future<?> deposit;
    try (Pause pause = new Pause(payer)) {
      unit = start(() -> bank.advance(payer, payee, 500));
      pause.awaitArrivals(1);
      deposit = startUntilBlocked(() -> bank.account(payee).deposit(7));
    }
    assertThatThrownBy(() -> resultOf(unit)).hasRootCauseMessage("overdrawn");
    resultOf(deposit);
    assertThat(balanceOf(payee)).isEqualTo(107);
  }

  @Test
  void a_stub_that_a_failed_unit_has_cached_serves_the_next_request(NotifyingBank bank)
      throws Exception {
    assertThatThrownBy(() -> bank.advance(payer, payee, 500)).hasMessage("overdrawn");
    resultOf(start(() -> bank.account(payee).deposit(7)));
    assertThat(balanceOf(payee)).isEqualTo(107);
  }

  @ApplicationScoped
  public static class Pricing {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void payQuote(String from, String to, CompletableFuture<String> quote) {
      move(from, to, quote.thenApply(Long::valueOf).exceptionally(failure -> 5L).join());
    }

    @UnitOfWork
    public void payBestOffer(String from, String to, Executor pool) {
      CompletableFuture<Long> air = CompletableFuture.supplyAsync(() -> postage(4), pool);
      CompletableFuture<Long> sea = CompletableFuture.supplyAsync(() -> postage(2), pool);
      move(from, to, air.thenCombine(sea, Math::min).join());
    }

    @UnitOfWork
    public void payParcel(String from, String to, ExecutorService pool) throws Exception {
      move(from, to, pool.submit(() -> postage(3)).get());
    }

    @UnitOfWork
    public void payParcels(String from, String to, List<Integer> weights) {
      move(from, to, weights.parallelStream().mapToLong(Pricing::postage).sum());
    }

    private static long postage(int weight) {
      return 3L * weight;
    }

    private void move(String from, String to, long cents) {
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }
  }

  @Test
  void a_unit_parses_the_result_of_a_future(Pricing pricing) throws Exception {
    waitingInConflict(
        () -> pricing.payQuote(payer, payee, CompletableFuture.completedFuture("12")));
    assertMoved(12);
  }

  @Test
  void a_unit_combines_two_computations(Pricing pricing) throws Exception {
    waitingInConflict(() -> pricing.payBestOffer(payer, payee, threads));
    assertMoved(6);
  }

  @Test
  void a_unit_waits_for_a_computation_of_an_executor(Pricing pricing) throws Exception {
    waitingInConflict(() -> pricing.payParcel(payer, payee, threads));
    assertMoved(9);
  }

  @Test
  void a_unit_adds_numbers_in_a_parallel_stream(Pricing pricing) throws Exception {
    inConflict(() -> pricing.payParcels(payer, payee, List.of(1, 2, 3)));
    assertMoved(18);
  }

  @SupervisedEntity
  public static class Profile {
    @Keep
    private String name = "";

    @Keep
    private int revision;

    public void rename(String newName) {
      update(profile -> profile.name = newName);
    }

    @ReadOnly
    public String label() {
      return show(profile -> profile.name + " " + profile.revision);
    }

    private void update(Consumer<Profile> change) {
      revision++;
      change.accept(this);
    }

    private String show(Function<Profile, String> format) {
      return format.apply(this);
    }
  }

  @Test
  void an_entity_applies_lambdas_to_itself() {
    Profile profile = supervisor.entities(Profile.class).get(payer);
    profile.rename("Ada");
    assertThat(profile.label()).isEqualTo("Ada 1");
  }
}
