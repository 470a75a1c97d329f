package com.example.programs;

import io.supervised.ChildContext;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The entity that most programs share. It begins with a balance of 100. */
@SupervisedEntity
public class Account {

  public record Balance(long balance) {}

  public record Credit(long cents) {}

  private static final Map<String, Integer> WITHDRAWALS = new ConcurrentHashMap<>();

  @Inject
  ChildContext self;

  @Keep
  private long balance = 100;

  /** Counts the runs of {@link #withdraw}, including those that were rolled back. */
  static int withdrawalsOf(String id) {
    return WITHDRAWALS.getOrDefault(id, 0);
  }

  public void withdraw(long cents) {
    WITHDRAWALS.merge(self.id(), 1, Integer::sum);
    if (cents > balance) {
      throw new IllegalStateException("overdrawn");
    }
    balance -= cents;
  }

  public void deposit(long cents) {
    balance += cents;
  }

  public void pay(Account to, long cents) {
    withdraw(cents);
    to.deposit(cents);
  }

  public void payEach(List<Account> payees, long cents) {
    payees.forEach(to -> pay(to, cents));
  }

  public void charge(@IdempotencyKey String key, long cents) {
    withdraw(cents);
  }

  @Receive
  public void on(Credit credit) {
    deposit(credit.cents());
  }

  @ReadOnly
  public long balance() {
    return balance;
  }
}
