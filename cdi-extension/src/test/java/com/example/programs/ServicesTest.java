package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Units in the layers of an ordinary application. */
class ServicesTest extends Programs {

  @ApplicationScoped
  public static class Repository {
    @Inject
    Entities<Account> accounts;

    public Account find(String id) {
      return accounts.ifExists(id).orElseThrow();
    }
  }

  @ApplicationScoped
  public static class Bank {
    @Inject
    Repository repository;

    @UnitOfWork
    public void transfer(String from, String to, long cents) {
      repository.find(from).withdraw(cents);
      repository.find(to).deposit(cents);
    }
  }

  @Test
  void a_service_finds_its_entities_in_a_repository(Bank bank) {
    bank.transfer(payer, payee, 10);
    assertMoved(10);
  }

  @Test
  void a_service_with_a_repository_runs_again(Bank bank) throws Exception {
    inConflict(() -> bank.transfer(payer, payee, 10));
    assertMoved(10);
  }

  @Test
  void an_unknown_payee_undoes_the_withdrawal(Bank bank) {
    assertThatThrownBy(() -> bank.transfer(payer, "nobody", 10))
        .isInstanceOf(NoSuchElementException.class);
    assertMoved(0);
  }

  @ApplicationScoped
  public static class Instalments {
    @Inject
    Bank bank;

    @UnitOfWork
    public void pay(String from, String to, long... amounts) {
      for (long cents : amounts) {
        bank.transfer(from, to, cents);
      }
    }
  }

  @Test
  void nested_units_commit_together(Instalments instalments) throws Exception {
    inConflict(() -> instalments.pay(payer, payee, 10, 20));
    assertMoved(30);
  }

  @Test
  void a_failed_inner_unit_undoes_the_earlier_ones(Instalments instalments) {
    assertThatThrownBy(() -> instalments.pay(payer, payee, 60, 60)).hasMessage("overdrawn");
    assertMoved(0);
  }

  public interface Payment {
    void pay(String from, String to);
  }

  public abstract static class PricedPayment implements Payment {
    @Inject
    Entities<Account> accounts;

    protected abstract long price();

    @Override
    @UnitOfWork
    public void pay(String from, String to) {
      accounts.get(from).withdraw(price());
      accounts.get(to).deposit(price());
    }
  }

  @ApplicationScoped
  public static class TicketPayment extends PricedPayment {
    @Override
    protected long price() {
      return 12;
    }
  }

  @Test
  void an_inherited_unit_is_called_through_an_interface(Payment payment) throws Exception {
    inConflict(() -> payment.pay(payer, payee));
    assertMoved(12);
  }

  @ApplicationScoped
  public static class Transactions {
    @UnitOfWork
    public <T> T execute(Supplier<T> work) {
      return work.get();
    }
  }

  @Test
  void a_template_runs_a_lambda_as_a_unit(Transactions transactions) throws Exception {
    Account from = accounts.get(payer);
    Account to = accounts.get(payee);
    Supplier<Long> transfer = () -> {
      from.pay(to, 10);
      return from.balance();
    };
    waitingInConflict(() -> assertThat(transactions.execute(transfer)).isEqualTo(90));
    assertMoved(10);
  }

  @ApplicationScoped
  public static class Shop {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void sell(String from, String to) throws IOException {
      try {
        accounts.get(from).withdraw(10);
        accounts.get(to).deposit(10);
      } catch (RuntimeException failure) {
        throw new IOException("The sale has failed.", failure);
      }
    }
  }

  @Test
  void a_service_wraps_every_exception(Shop shop) throws Exception {
    inConflict(() -> shop.sell(payer, payee));
    assertMoved(10);
  }

  @SupervisedEntity
  public static class Invoice {
    @Inject
    Entities<Account> accounts;

    @Inject
    Bank bank;

    @Keep
    private long paid;

    @UnitOfWork
    public void settle(@IdempotencyKey String key, String from, String to) {
      paid += 10;
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @UnitOfWork
    public void settleAtBank(String from, String to) {
      paid += 10;
      bank.transfer(from, to, 10);
    }

    public void recordAround(String from, String to) {
      paid += 4;
      bank.transfer(from, to, 10);
      paid += 6;
    }

    @ReadOnly
    public long paid() {
      return paid;
    }
  }

  @Test
  void an_entity_begins_a_unit_once_for_each_key() throws Exception {
    Invoice invoice = supervisor.entities(Invoice.class).get(payer);
    inConflict(() -> invoice.settle("first", payer, payee));
    invoice.settle("first", payer, payee);
    assertThat(invoice.paid()).isEqualTo(10);
    assertMoved(10);
  }

  @Test
  void the_unit_of_an_entity_includes_that_of_a_service() throws Exception {
    Invoice invoice = supervisor.entities(Invoice.class).get(payer);
    inConflict(() -> invoice.settleAtBank(payer, payee));
    assertThat(invoice.paid()).isEqualTo(10);
    assertMoved(10);
  }

  @Test
  void an_entity_keeps_what_it_changes_around_the_unit_of_a_service() throws Exception {
    Invoice invoice = supervisor.entities(Invoice.class).get(payer);
    inConflict(() -> invoice.recordAround(payer, payee));
    assertThat(invoice.paid()).isEqualTo(10);
    assertMoved(10);
  }

  @ApplicationScoped
  public static class CachingBank {
    @Inject
    Entities<Account> accounts;

    private final Map<String, Account> stubs = new ConcurrentHashMap<>();

    public Account account(String id) {
      return stubs.computeIfAbsent(id, accounts::get);
    }

    @UnitOfWork
    public void transfer(String from, String to, long cents) {
      account(from).pay(account(to), cents);
    }

    @UnitOfWork
    public void advance(String from, String to, long cents) {
      account(to).deposit(cents);
      Pause.at(from);
      account(from).withdraw(cents);
    }
  }

  @Test
  void stubs_that_were_cached_before_a_unit_join_it(CachingBank bank) throws Exception {
    bank.account(payer).pay(bank.account(payee), 1);
    inConflict(() -> bank.transfer(payer, payee, 10));
    assertMoved(11);
  }

  @Test
  void stubs_that_a_repeated_unit_has_cached_serve_other_threads(CachingBank bank)
      throws Exception {
    inConflict(() -> bank.transfer(payer, payee, 10));
    bank.account(payer).pay(bank.account(payee), 1);
    assertMoved(11);
  }

  @Test
  void a_deposit_through_a_cached_stub_waits_for_a_failing_unit(CachingBank bank) throws Exception {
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
  void a_cached_stub_serves_another_thread_between_two_attempts(CachingBank bank) throws Exception {
    inConflict(() -> bank.transfer(payer, payee, 10), () -> bank.account(payer).deposit(7));
    assertThat(balanceOf(payer)).isEqualTo(97);
    assertThat(balanceOf(payee)).isEqualTo(110);
  }
}
