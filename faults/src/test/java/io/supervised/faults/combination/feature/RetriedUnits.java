package io.supervised.faults.combination.feature;

import io.supervised.ChildContext;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Account;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * An interceptor repeats a unit whose first run has booked the whole transfer. Its argument is a mutable value. The unit of the
 * entity also calls its own stub, and schedules a task that must not outlast the failed run.
 */
public final class RetriedUnits implements Feature {

  private static final ThreadLocal<Boolean> FIRST_RUN = ThreadLocal.withInitial(() -> false);

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Retried {}

  @Retried
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_AFTER + 10)
  public static class Repeater {
    @AroundInvoke
    Object repeat(InvocationContext call) throws Exception {
      FIRST_RUN.set(true);
      try {
        return call.proceed();
      } catch (Account.DeclinedException declined) {
        FIRST_RUN.set(false);
        return call.proceed();
      } finally {
        FIRST_RUN.remove();
      }
    }
  }

  @ApplicationScoped
  public static class Dealer {
    @Inject
    Bank bank;

    @UnitOfWork
    @Retried
    public void pay(Queue<Transfer> transfers) {
      Transfer transfer = transfers.element();
      bank.visit(
          transfer, transfer.accounts(), account -> account.bookOnce(transfer.key(), transfer));
      if (FIRST_RUN.get()) {
        throw new Account.DeclinedException();
      }
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Deal {
    @Inject
    Bank bank;

    @Inject
    ChildContext self;

    @Keep
    int runs;

    @UnitOfWork
    @Retried
    public void close(@IdempotencyKey String key, Queue<Transfer> transfers) {
      if (bank.entities(Deal.class).get(key).count() != 1) {
        bank.witness().violated(self.name() + " has kept the state of a failed run");
      }
      bank.book(transfers.element());
      if (FIRST_RUN.get()) {
        self.schedule(
            Duration.ZERO,
            () -> bank.witness().violated(self.name() + " has kept the task of a failed run"));
        throw new Account.DeclinedException();
      }
    }

    public int count() {
      return ++runs;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Repeater.class, Dealer.class, Deal.class);
  }

  @Override
  public void operate(Client client) {
    boolean byEntity = client.random().nextBoolean();
    client.transfer(Transfer.Kind.UNIT, (bank, transfer) -> {
      Queue<Transfer> transfers = new ArrayDeque<>(List.of(transfer));
      if (byEntity) {
        bank.entities(Deal.class).get(transfer.key()).close(transfer.key(), transfers);
      } else {
        bank.bean(Dealer.class).pay(transfers);
      }
    });
  }
}
