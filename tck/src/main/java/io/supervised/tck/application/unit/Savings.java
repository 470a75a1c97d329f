package io.supervised.tck.application.unit;

import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.inject.Inject;
import org.jspecify.annotations.Nullable;

/** An account that cannot be overdrawn, and that may have a unique alias. */
@SupervisedEntity
@SuppressWarnings("NullAway.Init") // injected
public class Savings {

  @Inject
  Entities<Savings> accounts;

  @Keep
  private int balance;

  @Keep
  @Indexed(unique = true)
  private @Nullable String alias;

  @Creates
  public void open(int cents) {
    balance = cents;
  }

  public void add(int cents) {
    balance += cents;
    if (balance < 0) {
      throw new ArithmeticException("overdrawn");
    }
  }

  /** Credits first, so that an overdraft has the other account to undo. */
  @UnitOfWork
  public void transfer(String to, int cents) {
    accounts.get(to).add(cents);
    add(-cents);
  }

  public void rename(String next) {
    alias = next;
  }

  @ReadOnly
  public int balance() {
    return balance;
  }

  @ReadOnly
  public String alias() {
    return String.valueOf(alias);
  }
}
