package io.supervised.cdi.ledger;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.child.activation.LiveChild;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A child with state that uses reminders, keys and messages. Tests observe and steer it through {@link #probe}. */
@Supervised(onDemand = true)
@DeliveryPolicy(maxAttempts = 2, backoff = "10ms", outboxCapacity = 3, maxKeyBytes = 16 << 10)
public class Wallet {
  private static final Map<String, Probe> PROBES = new ConcurrentHashMap<>();

  /** Outlives the instances of a child. */
  static final class Probe {
    final AtomicInteger runs = new AtomicInteger();
    final CompletableFuture<Void> gate = new CompletableFuture<>();
    volatile Runnable inHandler = () -> {};
    volatile LiveChild activation;
  }

  public record Credit(int amount) {}

  public record SlowCredit(int amount) {}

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

  @ReadOnly
  public int balance() {
    return balance;
  }

  public int add(@IdempotencyKey String key, int amount) {
    probe(self.name()).runs.incrementAndGet();
    balance += amount;
    return balance;
  }

  public CompletionStage<Integer> addAfterGate(@IdempotencyKey String key, int amount) {
    int result = add(key, amount);
    return probe(self.name()).gate.thenApply(open -> result);
  }

  public void decline(@IdempotencyKey String key) throws IOException {
    throw new IOException("declined " + add(key, 1));
  }

  @Transactional
  public int addInTransaction(@IdempotencyKey String key) {
    int result = add(key, 1);
    probe(self.name()).inHandler.run();
    return result;
  }

  public void transfer(String to, int amount) {
    balance -= amount;
    self.sendReliably(supervisor.child(Wallet.class, to), new Credit(amount));
  }

  public void close(String to) {
    transfer(to, 1);
    transfer(to, 2);
    supervisor.terminateChild(self.name());
  }

  public void remind(String name, Duration delay, Object message) {
    self.remind(name, delay, message);
  }

  public void remindEvery(Duration period) {
    self.remindEvery("interest", period, new Credit(1));
  }

  @ReadOnly
  public List<Reminder> reminders() {
    return self.reminders();
  }

  @Receive
  public void on(Credit credit) {
    add(null, credit.amount());
    probe(self.name()).inHandler.run();
  }

  @Receive
  public CompletionStage<Integer> on(SlowCredit credit) {
    return addAfterGate(null, credit.amount());
  }
}
