package io.supervised.cdi.repetition;

import static io.supervised.cdi.repetition.RepeatingBeans.body;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Scheduled;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.NamedCode;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

/** The beans and interceptors of {@link RepeatedRunsTest}. */
final class RepeatingBeans {
  /** The body of the method under test. It gets the running instance, or a stub in an ordinary bean. */
  static volatile Consumer<Account> body;

  static Entities<Account> accounts;
  static ExecutorService threads;

  private RepeatingBeans() {}

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Twice {}

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Charged {}

  static class Repeater {
    @AroundInvoke
    Object repeat(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (IllegalArgumentException failed) {
        return call.proceed();
      }
    }
  }

  @Twice
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class BoundRepeater extends Repeater {}

  @Charged
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class Fee {
    @AroundInvoke
    Object charge(InvocationContext call) throws Exception {
      ((Account) (call.getTarget() instanceof Account ? call.getTarget() : call.getParameters()[0]))
          .add(-1);
      return call.proceed();
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Vetoed {}

  /** Has the priority of Bean Validation, which checks results. */
  @Vetoed
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_AFTER + 800)
  static class Veto {
    @AroundInvoke
    Object refuse(InvocationContext call) throws Exception {
      throw new IllegalArgumentException("invalid: " + call.proceed());
    }
  }

  @ApplicationScoped
  static class Service {
    @Twice
    public void twice(Account own) {
      body.accept(own);
    }
  }

  @SupervisedEntity
  public static class Account {
    @Inject
    ChildContext context;

    @Keep
    int cents;

    @Keep
    List<String> notes = new ArrayList<>();

    private Scheduled bonus;

    public void add(int amount) {
      cents += amount;
    }

    public void refuse() {
      throw new IllegalArgumentException("refused");
    }

    @ReadOnly
    public int cents() {
      return cents;
    }

    @ReadOnly
    public int reminders() {
      return context.reminders().size();
    }

    public void remind(String name) {
      context.remind(name, Duration.ofDays(1), name);
    }

    @Receive
    public void due(String name) {}

    public void addSoon(int amount) {
      context.schedule(Duration.ZERO, () -> cents += amount);
    }

    public void startBonus() {
      if (bonus == null) {
        bonus = context.scheduleEvery(Duration.ofMillis(10), () -> cents++);
      }
    }

    public void stopBonus() {
      bonus.cancel();
      bonus = null;
    }

    @UnitOfWork
    public void plain() {
      body.accept(this);
    }

    @UnitOfWork
    @Retry(jitter = 0)
    public void retried() {
      body.accept(this);
    }

    @UnitOfWork
    @Twice
    public void twice() {
      body.accept(this);
    }

    @UnitOfWork
    @Fallback(fallbackMethod = "instead")
    public void replaced() {
      body.accept(this);
    }

    @UnitOfWork
    @CircuitBreaker(requestVolumeThreshold = 1)
    public int guarded() {
      body.accept(this);
      return 1;
    }

    @Retry(jitter = 0)
    public void retriedAlone() {
      body.accept(this);
    }

    @Charged
    @Retry(jitter = 0)
    public void chargedAlone() {
      body.accept(this);
    }

    @Interceptors(Repeater.class)
    public void twiceAlone() {
      body.accept(this);
    }

    @Fallback(fallbackMethod = "instead")
    public void replacedAlone() {
      body.accept(this);
    }

    @Retry(jitter = 0)
    public void drain(Queue<Integer> amounts) {
      cents += amounts.remove();
      body.accept(this);
    }

    @UnitOfWork
    @Retry(jitter = 0)
    public void drainInUnit(Queue<Integer> amounts) {
      cents += amounts.remove();
      body.accept(this);
    }

    @Retry(jitter = 0)
    public void payEach(Account payee, Queue<Integer> amounts) {
      while (!amounts.isEmpty()) {
        payee.add(amounts.remove());
        body.accept(this);
      }
    }

    public void alone() {
      body.accept(this);
    }

    @Timeout(200)
    @Fallback(fallbackMethod = "instead")
    public void limitedAlone() {
      body.accept(this);
    }

    @ReadOnly
    public int fee() {
      return cents + 3;
    }

    void instead() {
      cents += 1;
    }
  }

  static class Order {
    final Map<String, Integer> lines = new HashMap<>(Map.of("book", 7));
    final int[] discounts = {2};
    int open = 10;
  }

  @ApplicationScoped
  static class Bank {
    @Inject
    Bank self;

    public void run(Runnable work) {
      NamedCode.pass(work, self::repeat);
    }

    @UnitOfWork
    public void repeat(Runnable work) {
      work.run();
    }

    @UnitOfWork
    public <T> void with(T argument, Consumer<T> work) {
      work.accept(argument);
    }

    @UnitOfWork
    @Retry(jitter = 0)
    public void retried(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Retry(jitter = 0)
    public void keyed(@IdempotencyKey String id) {
      body.accept(accounts.get(id));
    }

    @UnitOfWork
    @Twice
    public void twice(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Charged
    @Retry(jitter = 0)
    public void charged(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Fallback(fallbackMethod = "instead")
    public void replaced(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Timeout(200)
    @Fallback(fallbackMethod = "instead")
    public void limited(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @CircuitBreaker(requestVolumeThreshold = 1)
    public int guarded(Account own) {
      body.accept(own);
      return 1;
    }

    @Retry(jitter = 0)
    public void helper(Account own) {
      body.accept(own);
    }

    @Fallback(fallbackMethod = "instead")
    public void lenientHelper(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Asynchronous
    @Retry(jitter = 0)
    public CompletionStage<Thread> later(Account own, boolean succeeds) {
      body.accept(own);
      return succeeds
          ? CompletableFuture.completedStage(Thread.currentThread())
          : CompletableFuture.failedStage(new IllegalStateException("declined"));
    }

    @UnitOfWork
    @Retry(jitter = 0)
    public <T> void retriedWith(T argument, Consumer<T> work) {
      work.accept(argument);
    }

    @UnitOfWork
    @Fallback(fallbackMethod = "payRest")
    public void payFirst(Account own, Queue<Integer> amounts) {
      own.add(amounts.remove());
      body.accept(own);
    }

    void payRest(Account own, Queue<Integer> amounts) {
      amounts.forEach(own::add);
    }

    @UnitOfWork
    public void transfer(Account payer, List<String> notes, Account payee) {
      notes.add("paid");
      payer.add(-10);
      payer.remind(UUID.randomUUID().toString());
      payee.add(10);
    }

    @UnitOfWork
    public void payAll(Stream<Account> payees) {
      payees.forEach(payee -> payee.add(1));
    }

    @UnitOfWork
    @Timeout(200)
    @Fallback(fallbackMethod = "skip")
    public void optional(Account own) {
      body.accept(own);
    }

    void skip(Account own) {}

    @UnitOfWork
    @Vetoed
    @Fallback(fallbackMethod = "instead")
    public void vetoed(Account own) {
      body.accept(own);
    }

    @UnitOfWork
    @Asynchronous
    @Timeout(300)
    @Retry(jitter = 0, maxRetries = 100)
    public CompletionStage<Boolean> laterInTime(Account own) {
      body.accept(own);
      return CompletableFuture.completedStage(true);
    }

    void instead(Account own) {
      own.add(1);
    }
  }
}
