package io.supervised.tck.shop;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.TransactionalState;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.io.IOException;

/** Numbers its bookings in its kept state, and inserts a row for each. */
@TransactionalState
@Supervised(onDemand = true, names = "ledger-.+", passivateAfter = "PT1S")
@SuppressWarnings("NullAway.Init") // the server sets them
public class Ledger {

  @PersistenceContext
  EntityManager database;

  @Inject
  ChildContext self;

  @Keep
  private int bookings;

  @Keep
  private int audits;

  @Transactional(rollbackOn = IOException.class)
  public int book(boolean fail) throws IOException {
    database.persist(new Booking(self.name(), ++bookings));
    if (fail) {
      database.flush(); // so that the rollback has a row to undo
      throw new IOException("rolled back on request");
    }
    return bookings;
  }

  /** The state is the only row of this transaction. */
  @Transactional
  public int audit() {
    return ++audits;
  }

  @ReadOnly
  public int bookings() {
    return bookings;
  }
}
