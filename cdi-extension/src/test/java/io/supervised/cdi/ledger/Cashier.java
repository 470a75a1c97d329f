package io.supervised.cdi.ledger;

import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.DeliveryPolicy;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** A singleton without state. */
@Supervised
public class Cashier {
  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @PostConstruct
  void started() {
    self.remindEvery("report", Duration.ofDays(10_000), "reports");
  }

  public UUID ticket(@IdempotencyKey long key) {
    return UUID.randomUUID();
  }

  public List<Reminder> reminders() {
    return self.reminders();
  }

  @Receive
  public void pay(String to) {
    self.sendReliably(supervisor.child(Wallet.class, to), new Wallet.Credit(1));
  }

  /** Its children first use their ledger in the middle of a call. */
  @Supervised(onDemand = true)
  public static class Courier {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    public void send(String to, int amount) {
      self.sendReliably(supervisor.child(Wallet.class, to), new Wallet.Credit(amount));
    }

    public void crash(String to) {
      send(to, 100);
      throw new IllegalStateException("rejected");
    }

    public UUID ticket(@IdempotencyKey long key) {
      return UUID.randomUUID();
    }

    @Concurrent
    @Transactional(rollbackOn = IOException.class)
    public void rollBackAfterGate() throws IOException {
      Wallet.probe(self.name()).runs.incrementAndGet();
      Wallet.probe(self.name()).gate.join();
      throw new IOException("rejected");
    }

    @Atomic
    public void failAtomically(String to) {
      crash(to);
    }

    @Transactional(rollbackOn = IOException.class)
    public void rollBack(String to) throws IOException {
      send(to, 100);
      throw new IOException("rejected");
    }
  }

  /** Has no segment of its own for its pages. */
  @Supervised(everyNode = true)
  public static class Counter {
    public UUID ticket(@IdempotencyKey long key) {
      return UUID.randomUUID();
    }
  }

  /** A rollback in place could discard the changes of its concurrent calls. */
  @Supervised(onDemand = true)
  @DeliveryPolicy(maxAttempts = 2, backoff = "10ms")
  public static class SharedWallet {
    @Inject
    ChildContext self;

    @Keep
    private volatile int balance;

    @Concurrent
    public synchronized int add(int amount) {
      int next = balance + amount;
      balance = next;
      return next;
    }

    public void remind() {
      self.remind("fails", Duration.ZERO, 100);
    }

    public boolean isParked() {
      return self.reminders().get(0).parked();
    }

    @Receive
    public void on(Integer amount) {
      throw new IllegalStateException("rejected " + add(amount));
    }
  }
}
