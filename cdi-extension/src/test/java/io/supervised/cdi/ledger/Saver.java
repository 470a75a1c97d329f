package io.supervised.cdi.ledger;

import io.supervised.AfterRestore;
import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.engine.child.activation.LiveChild;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An account that refunds undeliverable credits and can close itself. Tests observe and steer it through {@link #probe}. */
@Atomic
@Supervised(onDemand = true, names = "[a-z]+")
@DeliveryPolicy(maxAttempts = 2, backoff = "10ms", maxBackoff = "10ms", outboxCapacity = 3)
public class Saver {

  private static final Map<String, Probe> PROBES = new ConcurrentHashMap<>();

  /** Outlives the instances of a child. */
  static final class Probe {
    final AtomicInteger runs = new AtomicInteger();
    final CompletableFuture<Void> gate = new CompletableFuture<>();
    final List<Throwable> causes = new CopyOnWriteArrayList<>();
    volatile Runnable inHandler = () -> {};
    volatile Runnable inRefund = () -> {};
    volatile Runnable afterRestore = () -> {};
    volatile LiveChild activation;
  }

  public interface Payment {
    int amount();
  }

  public record Credit(int amount) implements Payment {}

  /** Has no {@code @Undeliverable} method. */
  public record Gift(int amount) implements Payment {}

  /** Exists only while a test has started it. */
  @Supervised(autoStart = false)
  public static class Branch {
    @Inject
    ChildContext self;

    @Receive
    public void on(Credit credit) {
      probe(self.name()).runs.incrementAndGet();
      probe(self.name()).inHandler.run();
    }

    @Receive
    public void on(Gift gift) {}
  }

  /** Sends a last message from its work loop, and terminates itself. */
  @Supervised(autoStart = false)
  @DeliveryPolicy(maxAttempts = 1)
  public static class Worker {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Run
    void work() {
      probe(self.name()).activation = (LiveChild) self;
      probe(self.name()).runs.incrementAndGet();
      self.sendReliably(supervisor.child(Saver.class, "employer"), new Gift(1));
      supervisor.terminateChild(self.name());
    }
  }

  /** Sends a message that stays in its outbox. */
  @Supervised(everyNode = true)
  public static class Meter {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    public void report() {
      self.sendReliably(supervisor.child(Branch.class, "branch-unknown"), new Gift(1));
    }
  }

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Keep
  private int balance;

  static Probe probe(String child) {
    return PROBES.computeIfAbsent(child, name -> new Probe());
  }

  @PostConstruct
  void started() {
    probe(self.name()).activation = (LiveChild) self;
  }

  @AfterRestore(onRollback = true)
  void restored() {
    probe(self.name()).afterRestore.run();
  }

  @ReadOnly
  public int balance() {
    return balance;
  }

  @ReadOnly
  public List<Reminder> reminders() {
    return self.reminders();
  }

  /** Names that begin with "branch" are those of branches. */
  public void pay(String to, int amount, int times, boolean refundable) {
    Class<?> type = to.startsWith("branch") ? Branch.class : Saver.class;
    for (int sent = 0; sent < times; sent++) {
      balance -= amount;
      self.sendReliably(
          supervisor.child(type, to), refundable ? new Credit(amount) : new Gift(amount));
    }
  }

  public void close(String heir, int amount, boolean refundable, boolean fail) {
    pay(heir, amount, 1, refundable);
    supervisor.terminateChild(self.name());
    if (fail) {
      throw new IllegalStateException("rejected");
    }
  }

  public void quit() {
    supervisor.terminateChild(self.name());
  }

  public void remindAt(Instant due, int count) {
    for (int number = 0; number < count; number++) {
      self.remind("r" + number, due, new Credit(1));
    }
  }

  public void remindEvery(Duration period, boolean refundable) {
    self.remindEvery("periodic", period, refundable ? new Credit(1) : new Gift(1));
  }

  @Receive
  public void on(Credit credit) {
    receive(credit);
  }

  @Receive
  public void on(Gift gift) {
    receive(gift);
  }

  private void receive(Payment payment) {
    balance += payment.amount();
    probe(self.name()).runs.incrementAndGet();
    probe(self.name()).inHandler.run();
  }

  @Undeliverable
  void refund(Credit credit, Throwable cause) {
    balance += credit.amount();
    probe(self.name()).inRefund.run();
    probe(self.name()).causes.add(cause);
  }
}
