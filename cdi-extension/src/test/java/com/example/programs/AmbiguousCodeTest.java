package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.AcceptUnsafe;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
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
import java.io.StringWriter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.Test;

/** Right programs that the node cannot tell from wrong ones. They keep their results, but must accept its finding. */
class AmbiguousCodeTest extends Programs {

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Quiet {}

  @Quiet
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Quieting {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (IOException failure) {
        return false;
      }
    }
  }

  @SupervisedEntity
  public static class Booking {
    @Inject
    Entities<Account> accounts;

    @Keep
    private boolean paid;

    @Keep
    private int instalments;

    @Retry(retryOn = IOException.class, jitter = 0)
    @AcceptUnsafe("SUPV08616")
    public void confirm(String from, String to) throws IOException {
      payOnce(from, to);
      Outage.once(from);
    }

    @Retry(retryOn = IOException.class, jitter = 0)
    @AcceptUnsafe("SUPV08616")
    public void payInstalments(String from, String to) throws IOException {
      while (instalments < 3) {
        accounts.get(from).withdraw(10);
        accounts.get(to).deposit(10);
        instalments++;
        Outage.once(from + "/" + instalments);
      }
    }

    @Fallback(fallbackMethod = "withoutMail")
    @AcceptUnsafe("SUPV08616")
    public String confirmByMail(String from, String to) throws IOException {
      payOnce(from, to);
      Outage.once(from);
      return "mailed";
    }

    String withoutMail(String from, String to) {
      return "not mailed";
    }

    @Quiet
    @AcceptUnsafe("SUPV08616")
    public boolean tryToConfirm(String from, String to) throws IOException {
      payOnce(from, to);
      Outage.once(from);
      return true;
    }

    @ReadOnly
    public boolean isPaid() {
      return paid;
    }

    private void payOnce(String from, String to) {
      if (!paid) {
        accounts.get(from).withdraw(10);
        accounts.get(to).deposit(10);
        paid = true;
      }
    }
  }

  @Test
  void a_retried_entity_remembers_that_it_has_paid() throws Exception {
    supervisor.entities(Booking.class).get(payer).confirm(payer, payee);
    assertMoved(10);
  }

  @Test
  void a_retried_entity_resumes_its_loop() throws Exception {
    supervisor.entities(Booking.class).get(payer).payInstalments(payer, payee);
    assertMoved(30);
  }

  @Test
  void a_fallback_skips_the_optional_step_after_a_payment() throws Exception {
    Booking booking = supervisor.entities(Booking.class).get(payer);
    assertThat(booking.confirmByMail(payer, payee)).isEqualTo("not mailed");
    assertThat(booking.isPaid()).isTrue();
    assertMoved(10);
  }

  @Test
  void an_interceptor_turns_a_failure_after_a_payment_into_a_result() throws Exception {
    Booking booking = supervisor.entities(Booking.class).get(payer);
    assertThat(booking.tryToConfirm(payer, payee)).isFalse();
    assertThat(booking.tryToConfirm(payer, payee)).isTrue();
    assertMoved(10);
  }

  /** Stands for a payment provider, about whose code the node can tell nothing. */
  @Supervised
  public static class Gateway {
    static final Map<String, StringWriter> CHARGES = new ConcurrentHashMap<>();

    public void charge(String id) {
      CHARGES.computeIfAbsent(id, first -> new StringWriter()).write("charged");
    }
  }

  @SupervisedEntity
  public static class Subscription {
    @Inject
    Gateway gateway;

    @Keep
    private boolean paid;

    @Retry(retryOn = IOException.class, jitter = 0)
    @AcceptUnsafe("SUPV08616")
    public void renew(String id) throws IOException {
      if (!paid) {
        gateway.charge(id);
        paid = true;
      }
      Outage.once(id);
    }
  }

  @Test
  void a_retried_entity_remembers_that_a_child_without_state_has_charged() throws Exception {
    supervisor.entities(Subscription.class).get(payer).renew(payer);
    assertThat(Gateway.CHARGES.get(payer)).hasToString("charged");
  }

  @ApplicationScoped
  public static class Fees {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    @AcceptUnsafe("SUPV08253")
    public void collect(String month, String... ids) {
      for (String id : ids) {
        accounts.get(id).charge(month, 3);
      }
    }
  }

  @Test
  void a_keyed_batch_runs_again_with_a_further_account(Fees fees) {
    fees.collect("May", payer);
    fees.collect("May", payer, payee);
    assertThat(List.of(balanceOf(payer), balanceOf(payee))).containsOnly(97L);
  }

  @Test
  void a_keyed_batch_begins_with_its_new_account_and_meets_a_conflict(Fees fees) throws Exception {
    fees.collect("May", payee);
    inConflict(() -> fees.collect("May", payer, payee));
    assertThat(List.of(balanceOf(payer), balanceOf(payee))).containsOnly(97L);
  }
}
