package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.junit.jupiter.api.Test;

/** Units and entities behind the application's interceptors and those of Fault Tolerance. */
class InterceptorsTest extends Programs {

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Traced {}

  @Traced
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Tracing {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } finally {
        CALLS.add(call.getMethod().getName());
      }
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Translated {}

  @Translated
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Translating {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (RuntimeException failure) {
        throw new IllegalArgumentException("declined", failure);
      }
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Trimmed {}

  @Trimmed
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Trimming {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      call.setParameters(Stream.of(call.getParameters())
          .map(value -> value instanceof String text ? text.strip() : value)
          .toArray());
      return call.proceed();
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface TriedTwice {}

  @TriedTwice
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class TryingTwice {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (IOException first) {
        return call.proceed();
      }
    }
  }

  public static class Order {
    long cents = 20;
    String provider = "usual";
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Rerouted {}

  /** Its priority lies outside that of the unit, so each of its runs is a unit of its own. */
  @Rerouted
  @Interceptor
  @Priority(Interceptor.Priority.LIBRARY_BEFORE - 1)
  public static class Rerouting {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (IOException first) {
        ((Order) call.getParameters()[2]).provider = "spare";
        return call.proceed();
      }
    }
  }

  private static final Set<String> CALLS = ConcurrentHashMap.newKeySet();

  @ApplicationScoped
  public static class Bank {
    @Inject
    Entities<Account> accounts;

    @Traced
    @UnitOfWork
    public void transfer(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @Translated
    @UnitOfWork
    public void pay(String from, String to, long cents) {
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }

    @Trimmed
    @UnitOfWork
    public void submitForm(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @Rerouted
    @UnitOfWork
    public void payThroughProvider(String from, String to, Order order) throws IOException {
      long cents = order.cents - 10;
      if (order.provider.equals("usual")) {
        throw new IOException("The provider is unavailable.");
      }
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }

    @TriedTwice
    @UnitOfWork
    public void payAndVerify(String from, String to) throws IOException {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
      Outage.once(from);
    }
  }

  @Test
  void an_interceptor_changes_an_argument_for_its_next_run(Bank bank) throws Exception {
    bank.payThroughProvider(payer, payee, new Order());
    assertMoved(10);
  }

  @Test
  void the_second_run_of_an_interceptor_meets_a_conflict(Bank bank) throws Exception {
    inConflict(() -> bank.payThroughProvider(payer, payee, new Order()));
    assertMoved(10);
  }

  @Test
  void an_interceptor_records_a_unit(Bank bank) throws Exception {
    inConflict(() -> bank.transfer(payer, payee));
    assertThat(CALLS).contains("transfer");
    assertMoved(10);
  }

  @Test
  void an_interceptor_translates_the_exceptions_of_a_unit(Bank bank) throws Exception {
    inConflict(() -> bank.pay(payer, payee, 10));
    assertThatThrownBy(() -> bank.pay(payer, payee, 500)).hasMessage("declined");
    assertMoved(10);
  }

  @Test
  void an_interceptor_replaces_the_arguments_of_a_unit(Bank bank) throws Exception {
    inConflict(() -> bank.submitForm(" " + payer, payee + " "));
    assertMoved(10);
  }

  @Test
  void an_interceptor_repeats_a_unit(Bank bank) throws Exception {
    bank.payAndVerify(payer, payee);
    assertMoved(10);
  }

  @ApplicationScoped
  public static class Rates {
    @Retry(retryOn = IOException.class, jitter = 0)
    public long current(String id) throws IOException {
      Outage.once(id);
      return 12;
    }

    @Fallback(fallbackMethod = "usual")
    public long currentOrUsual(String id) throws IOException {
      Outage.once(id);
      return 12;
    }

    long usual(String id) {
      return 10;
    }
  }

  @ApplicationScoped
  public static class Exchange {
    @Inject
    Entities<Account> accounts;

    @Inject
    Rates rates;

    @UnitOfWork
    public void atCurrentRate(String from, String to) throws IOException {
      accounts.get(from).withdraw(12);
      accounts.get(to).deposit(rates.current(from));
    }

    @UnitOfWork
    public void atAnyRate(String from, String to) throws IOException {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(rates.currentOrUsual(from));
    }

    @UnitOfWork
    public void verified(String from, String to) throws IOException {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
      Outage.once(from);
    }

    @Retry(retryOn = IOException.class, jitter = 0)
    @UnitOfWork
    public void retried(String from, String to) throws IOException {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
      Outage.once(from);
    }

    @Fallback(fallbackMethod = "standard")
    @UnitOfWork
    public void express(String from, String to) throws IOException {
      accounts.get(from).withdraw(30);
      accounts.get(to).deposit(30);
      Outage.once(from);
    }

    void standard(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @Timeout(value = 10, unit = ChronoUnit.MINUTES)
    @Bulkhead(2)
    @UnitOfWork
    public void limited(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }

    @CircuitBreaker(requestVolumeThreshold = 2)
    @UnitOfWork
    public void guarded(String from, String to) {
      accounts.get(from).withdraw(10);
      accounts.get(to).deposit(10);
    }
  }

  @ApplicationScoped
  public static class Counter {
    @Inject
    Exchange exchange;

    @Retry(retryOn = IOException.class, jitter = 0)
    public void serve(String from, String to) throws IOException {
      exchange.verified(from, to);
    }

    @Asynchronous
    public CompletionStage<String> serveLater(String from, String to) {
      exchange.limited(from, to);
      return CompletableFuture.completedFuture("served");
    }
  }

  @Test
  void a_unit_calls_a_service_that_retries(Exchange exchange) throws Exception {
    inConflict(() -> exchange.atCurrentRate(payer, payee));
    assertMoved(12);
  }

  @Test
  void a_unit_calls_a_service_that_falls_back(Exchange exchange) throws Exception {
    exchange.atAnyRate(payer, payee);
    assertMoved(10);
  }

  @Test
  void the_caller_of_a_unit_retries(Counter counter) throws Exception {
    inConflict(() -> counter.serve(payer, payee));
    assertMoved(10);
  }

  @Test
  void the_caller_of_a_unit_is_asynchronous(Counter counter) throws Exception {
    inConflict(() -> assertThat(resultOf(counter.serveLater(payer, payee).toCompletableFuture()))
        .isEqualTo("served"));
    assertMoved(10);
  }

  @Test
  void a_unit_stays_within_its_timeout_and_bulkhead(Exchange exchange) throws Exception {
    inConflict(() -> exchange.limited(payer, payee));
    assertMoved(10);
  }

  @Test
  void a_retried_unit_pays_once(Exchange exchange) throws Exception {
    inConflict(() -> exchange.retried(payer, payee));
    assertMoved(10);
  }

  @Test
  void only_the_fallback_of_a_failed_unit_commits(Exchange exchange) throws Exception {
    exchange.express(payer, payee);
    assertMoved(10);
  }

  @Test
  void conflicts_do_not_open_a_circuit_breaker(Exchange exchange) throws Exception {
    inConflict(() -> exchange.guarded(payer, payee));
    assertMoved(10);
  }

  @SupervisedEntity
  public static class Parcel {
    @Inject
    Entities<Account> accounts;

    @Keep
    private boolean paid;

    @Keep
    private int labels;

    @Retry(retryOn = IOException.class, jitter = 0)
    public void send(String from) throws IOException {
      if (!paid) {
        accounts.get(from).charge("postage", 10);
        paid = true;
      }
      Outage.once(from);
    }

    @Retry(retryOn = IOException.class, jitter = 0)
    public int label(String from) throws IOException {
      labels++;
      Outage.once(from);
      return labels;
    }

    @Retry(retryOn = IOException.class, jitter = 0)
    public int labelIfSolvent(String from) throws IOException {
      if (accounts.get(from).balance() > 0) {
        labels++;
      }
      Outage.once(from);
      return labels;
    }
  }

  @Test
  void a_retried_entity_pays_with_a_key() throws Exception {
    supervisor.entities(Parcel.class).get(payer).send(payer);
    assertThat(balanceOf(payer)).isEqualTo(90);
  }

  @Test
  void a_retried_entity_starts_from_its_unchanged_state() throws Exception {
    assertThat(supervisor.entities(Parcel.class).get(payer).label(payer)).isOne();
  }

  @Test
  void a_retried_entity_that_has_only_read_another_starts_afresh() throws Exception {
    assertThat(supervisor.entities(Parcel.class).get(payer).labelIfSolvent(payer))
        .isOne();
  }
}
