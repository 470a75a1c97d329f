package io.supervised.cdi.hazard;

import io.supervised.AcceptUnsafe;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Timeout;

/** The right and wrong code of {@link CodeInspectionTest}. */
final class InspectedBeans {

  private InspectedBeans() {}

  abstract static class Base<T extends Base<T>> {
    long fees;

    abstract Entities<T> all();

    public void inSuperclass() {
      Base<T> other = all().get("b");
      other.fees++;
    }
  }

  @SupervisedEntity
  static class Nosy extends Base<Nosy> {
    @Inject
    Entities<Nosy> all;

    @Keep
    private long cents;

    @Override
    Entities<Nosy> all() {
      return all;
    }

    private void add() {
      cents++;
    }

    public Nosy self() {
      return this;
    }

    public void privateMethod() {
      all.get("b").add();
    }

    public void field() {
      all.get("b").cents++;
    }

    public void either(boolean own) {
      (own ? this : all.get("b")).add();
    }

    public void lambda() {
      all.ifExists("b").ifPresent(other -> other.cents++);
    }

    public void reference() {
      all.ifExists("b").ifPresent(Nosy::add);
    }

    public long parameter(Nosy other) {
      return other.cents;
    }

    public void result() {
      all.get("b").self().add();
    }

    public void both() {
      helper(this);
      helper(all.get("b"));
    }

    private static void helper(Nosy account) {
      account.add();
    }

    public void anonymous() {
      Nosy other = all.get("b");
      new Runnable() {
        @Override
        public void run() {
          other.add();
        }
      }.run();
    }
  }

  @SupervisedEntity
  static class Polite {
    @Inject
    Entities<Polite> all;

    @Keep
    private long cents;

    record View(long cents) {
      static View of(Polite account) {
        return new View(account.cents);
      }
    }

    class Inner {
      void add() {
        cents++;
      }
    }

    private Polite add() {
      cents++;
      return this;
    }

    private void edit(Consumer<Polite> change) {
      change.accept(this);
    }

    public View ownMembers() {
      Polite self = this;
      self.add().add();
      List.of(1).forEach(each -> self.cents += each);
      Optional.empty().ifPresentOrElse(any -> {}, this::add);
      new Inner().add();
      List.of(this).forEach(own -> own.cents++);
      edit(own -> own.cents++);
      new Polite().add();
      return View.of(this);
    }

    @UnitOfWork
    public void transfer() {
      all.get("b").ownMembers();
    }

    @UnitOfWork
    public void inUnit() {
      helper();
    }

    void helper() {
      transfer();
    }

    public void throughStub() {
      all.get("b").transfer();
    }

    public long outsideUnit() {
      return List.of(1).parallelStream().count();
    }

    @UnitOfWork
    public void rethrows() {
      try {
        transfer();
      } catch (IllegalStateException failed) {
        throw new IllegalArgumentException(failed);
      } finally {
        cents++;
      }
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Polite polite && polite.cents == cents;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(cents);
    }
  }

  @UnitOfWork
  static class Whole implements Consumer<String> {
    Whole() {
      accept("start");
    }

    @Override
    public void accept(String text) {}
  }

  static class Bank {
    Bank proxy;
    ChildContext context;

    @UnitOfWork
    public void transfer() {}

    @UnitOfWork
    void hidden() {}

    public void direct() {
      transfer();
    }

    public void indirect() {
      helper();
    }

    private void helper() {
      transfer();
    }

    public void lambda() {
      List.of(1).forEach(each -> transfer());
    }

    public Runnable reference() {
      return this::transfer;
    }

    public void publicThroughProxy() {
      proxy.transfer();
    }

    public void hiddenThroughProxy() {
      proxy.hidden();
    }

    @UnitOfWork
    public void scheduled() {
      context.schedule(Duration.ZERO, this::transfer);
    }

    @UnitOfWork
    public boolean caught() {
      try {
        helper();
        return true;
      } catch (IllegalStateException failed) {
        return false;
      }
    }
  }

  static class Keyed {
    Keyed proxy;

    @UnitOfWork
    public void pay(@IdempotencyKey String key) {}

    @UnitOfWork
    public void batch(List<String> keys) {
      keys.forEach(this::pay);
    }

    @UnitOfWork
    public void covered(@IdempotencyKey String key) {
      pay(key);
    }

    public void passedOn(@IdempotencyKey String key) {
      proxy.pay(key);
    }

    public void withoutUnit(@IdempotencyKey String key) {}
  }

  static class Replaced {
    @UnitOfWork
    public void transfer() {}

    @UnitOfWork
    @Fallback(fallbackMethod = "insteadOfUnit")
    public void unit() {}

    @Fallback(fallbackMethod = "insteadOfPlain")
    public void plain() {}

    void insteadOfUnit() {
      transfer();
    }

    void insteadOfPlain() {
      transfer();
    }
  }

  interface Payroll {
    void pay();
  }

  static class ParallelPayroll implements Payroll {
    Polite account;

    @Override
    public void pay() {
      IntStream.range(0, 2).parallel().forEach(each -> account.ownMembers());
    }
  }

  static class Threads {
    Polite account;
    ExecutorService executor;
    Event<String> notices;
    Event<Long> bonuses;

    void inBackground(Runnable task) {
      executor.execute(() -> task.run());
    }

    void onBonus(@ObservesAsync Long cents) {
      account.ownMembers();
    }
  }

  static class Template {
    @UnitOfWork
    public void inUnit(Runnable work) {
      work.run();
    }
  }

  static class Forking extends Threads {
    Template units;
    Payroll payroll;
    final Runnable prepared = () -> account.ownMembers();

    @UnitOfWork
    public void stream() {
      List.of(account).parallelStream().forEach(Polite::ownMembers);
    }

    public void passed() {
      units.inUnit(() -> inBackground(account::ownMembers));
    }

    @UnitOfWork
    public long upstream() {
      return Stream.of(account).map(Polite::ownMembers).parallel().count();
    }

    @UnitOfWork
    public Map<Object, Long> collector(Iterable<Polite> all) {
      return streamOf(all)
          .collect(Collectors.groupingBy(Polite::ownMembers, Collectors.counting()));
    }

    private static Stream<Polite> streamOf(Iterable<Polite> all) {
      return StreamSupport.stream(all.spliterator(), true);
    }

    @UnitOfWork
    public void stage() {
      CompletableFuture.runAsync(account::ownMembers, executor).join();
    }

    @UnitOfWork
    public void callback(CompletableFuture<Long> price) {
      price.thenAccept(cents -> account.ownMembers()).join();
    }

    @UnitOfWork
    public void field() {
      executor.execute(prepared);
    }

    @UnitOfWork
    public void wrapped() {
      inBackground(account::ownMembers);
    }

    @UnitOfWork
    public void collected() throws InterruptedException {
      List<Callable<Object>> tasks = new ArrayList<>();
      tasks.add(new Callable<>() {
        @Override
        public Object call() {
          return account.ownMembers();
        }
      });
      executor.invokeAll(tasks);
    }

    @UnitOfWork
    public void thread() {
      List.of(new Thread(account::ownMembers)).forEach(Thread::start);
    }

    @UnitOfWork
    public void event() {
      bonuses.fireAsync(1L);
    }

    @UnitOfWork
    public void otherBean() {
      payroll.pay();
    }
  }

  static class Harmless extends Threads {
    Template units;

    public void unitInTask() {
      inBackground(() -> units.inUnit(() -> account.ownMembers()));
    }

    @UnitOfWork
    public void sequential(Iterable<Polite> all) {
      StreamSupport.stream(all.spliterator(), false).forEach(Polite::ownMembers);
    }

    @UnitOfWork
    public long computation(List<Polite> all) {
      return all.stream().map(Polite::ownMembers).toList().parallelStream()
          .mapToLong(Polite.View::cents)
          .sum();
    }

    @UnitOfWork
    public void logged(List<Object> log) {
      Polite.View view = account.ownMembers();
      inBackground(() -> log.add(view));
      notices.fireAsync("paid");
    }
  }

  static class Accepting extends Threads {

    @UnitOfWork
    public void accepted() {
      count();
    }

    @AcceptUnsafe("SUPV08603")
    private void count() {
      List.of(1).forEach(each -> executor.execute(account::ownMembers));
    }

    @UnitOfWork
    @AcceptUnsafe("SUPV08600")
    public void otherId() {
      executor.execute(account::ownMembers);
    }

    @UnitOfWork
    @Asynchronous
    @Timeout
    @Fallback(fallbackMethod = "instead")
    public CompletionStage<Long> replaced() {
      return instead();
    }

    CompletionStage<Long> instead() {
      return CompletableFuture.completedStage(0L);
    }
  }

  static class Intercepted implements Payroll {
    @Override
    @UnitOfWork
    public void pay() {}

    @AroundInvoke
    Object repeat(InvocationContext call) throws Exception {
      try {
        return call.proceed();
      } catch (IllegalStateException failed) {
        return call.proceed();
      }
    }
  }

  @Decorator
  static class Repeating implements Payroll {
    Payroll delegate;

    @Override
    public void pay() {
      try {
        delegate.pay();
      } catch (IllegalStateException failed) {
        delegate.pay();
      }
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Quiet {}

  @Quiet
  @Interceptor
  @Priority(10)
  static class Early {
    @AroundInvoke
    Object swallow(InvocationContext call) {
      try {
        return call.proceed();
      } catch (Exception failed) {
        return null;
      }
    }
  }

  static class QuietUnit {
    int runs;

    @Quiet
    @UnitOfWork
    public void whole() {
      runs++;
    }

    @Quiet
    public void half() {
      runs++;
    }
  }

  static class UsesQuietHelper {
    QuietUnit helper;

    @UnitOfWork
    public void pay() {
      helper.half();
    }
  }
}
