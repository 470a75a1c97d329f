package io.supervised.tck.shop;

import io.supervised.Supervisor;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;

/** A plain bean that calls children in the middle of its own transaction. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // the server sets them
public class CallingTransaction {

  private static final String NAME = "caller";
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  @PersistenceContext
  EntityManager database;

  @Resource
  TransactionSynchronizationRegistry transaction;

  @Inject
  Supervisor supervisor;

  /** Inserts a row before and after calls to a plain and a transactional child. */
  @Transactional(rollbackOn = IOException.class)
  public void run(boolean commit) throws IOException {
    insert(1);
    supervisor.child(Checkout.class, "checkout@a").within(DEADLINE).proxy().sweeps();
    supervisor.child(Ledger.class, "ledger-called").within(DEADLINE).proxy().book(false);
    insert(2);
    if (!commit) {
      transaction.setRollbackOnly();
    }
  }

  private void insert(int serial) {
    database.persist(new Booking(NAME, serial));
    database.flush();
  }

  /** Counts its own rows, and those of the child that it calls. */
  public String rows() {
    return rows(NAME) + " " + rows("ledger-called");
  }

  private long rows(String ledger) {
    return database
        .createQuery("select count(b) from Booking b where b.ledger = :ledger", Long.class)
        .setParameter("ledger", ledger)
        .getSingleResult();
  }
}
