package io.supervised.tck.shop;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.tck.application.unit.Savings;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

/** Changes its state, inserts a row and credits the {@link Savings} with its own id, in one unit of work. Its
 * persistence unit implies {@code @TransactionalState}. */
@SupervisedEntity
@SuppressWarnings("NullAway.Init") // the server sets them
public class Payroll {

  @PersistenceContext
  EntityManager database;

  @Resource
  TransactionSynchronizationRegistry transaction;

  @Inject
  ChildContext self;

  @Inject
  Entities<Savings> accounts;

  @Keep
  private int payments;

  /** Only the ending {@code commit} takes effect. */
  @UnitOfWork
  @Transactional
  public void pay(String ending) {
    database.persist(new Booking(self.name(), ++payments));
    database.flush(); // so that a rollback has a row to undo
    accounts.get(self.id()).add(ending.equals("refuse") ? -1_000 : 1);
    if (ending.equals("throw")) {
      throw new ArithmeticException("rolled back on request");
    } else if (ending.equals("setRollbackOnly")) {
      transaction.setRollbackOnly();
    }
  }

  /** A payment outside a unit of work, which credits no account. */
  @Transactional
  public void payCash() {
    database.persist(new Booking(self.name(), ++payments));
  }

  /** The payments in the state, and those in the table. */
  @ReadOnly
  public String payments() {
    long rows = database
        .createQuery("select count(b) from Booking b where b.ledger = :ledger", Long.class)
        .setParameter("ledger", self.name())
        .getSingleResult();
    return payments + " " + rows;
  }
}
