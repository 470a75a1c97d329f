package io.supervised.tck.upgrade;

import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.inject.Inject;

/** An entity with units of work and a unique value. It uses nothing that the previous version lacks. */
@SupervisedEntity
public class Account {

  /** The view for a read without a call. */
  public record Totals(int sent, int received) {}

  @Inject
  Entities<Account> accounts;

  @Keep
  @Indexed(unique = true)
  private String reference;

  @Keep
  private int sent;

  @Keep
  private int received;

  /** Rolls back if a third account has the reference. Returns the number of transfers that this one has sent. */
  @UnitOfWork
  public int transfer(String to, String newReference) {
    int number = send();
    accounts.get(to).receive(newReference);
    return number;
  }

  public int send() {
    return ++sent;
  }

  public int receive(String newReference) {
    reference = newReference;
    return ++received;
  }

  @ReadOnly
  public int received() {
    return received;
  }
}
