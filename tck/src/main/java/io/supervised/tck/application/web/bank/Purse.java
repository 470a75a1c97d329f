package io.supervised.tck.application.web.bank;

import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.concurrent.TimeoutException;

/** Counts payments in its kept state, in transactions that end in different ways. */
@Supervised(
    onDemand = true,
    names = "purse-.+",
    durability = Durability.EACH_CALL,
    keepOn = IllegalArgumentException.class)
@SuppressWarnings("NullAway.Init") // the server sets them
public class Purse {
  @PersistenceContext
  EntityManager database;

  @Resource
  TransactionSynchronizationRegistry transaction;

  @Resource
  UserTransaction own;

  @Inject
  ChildContext self;

  @Keep
  private int paid;

  /** With {@code insert}, the second commit fails on a duplicate key. */
  @Transactional(rollbackOn = IOException.class, dontRollbackOn = ArithmeticException.class)
  public void pay(String ending) throws IOException, TimeoutException {
    paid++;
    switch (ending) {
      case "insert" -> database.persist(new Account(self.name()));
      case "setRollbackOnly" -> transaction.setRollbackOnly();
      case "rollbackOn" -> throw new IOException(ending);
      case "keepOn" -> throw new IllegalArgumentException(ending);
      case "checked" -> throw new TimeoutException(ending);
      case "dontRollbackOn" -> throw new ArithmeticException(ending);
      default -> throw new IllegalStateException(ending);
    }
  }

  /** Rolls one payment back and commits another. */
  public void payAtSecondAttempt() throws Exception {
    own.begin();
    paid++;
    own.rollback();
    own.begin();
    paid++;
    own.commit();
  }

  @ReadOnly
  public int paid() {
    return paid;
  }
}
