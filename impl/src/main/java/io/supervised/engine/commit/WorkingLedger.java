package io.supervised.engine.commit;

import io.supervised.engine.ledger.Ledger;
import io.supervised.engine.state.Snapshot;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The ledger as the running instance sees it. Like a kept field, it enters each snapshot and returns to a savepoint with the state.
 * Thread-safe.
 */
public final class WorkingLedger {
  private volatile Ledger value = Ledger.EMPTY;
  private int changes;
  private volatile @Nullable RuntimeException refusal;

  public Ledger get() {
    return value;
  }

  /** Makes a change that the running call must replicate before it is answered. */
  public synchronized void change(UnaryOperator<Ledger> change) {
    amend(change);
    changes++;
  }

  synchronized void amend(UnaryOperator<Ledger> change) {
    value = change.apply(value);
  }

  synchronized void resetTo(Snapshot record) {
    value = Ledger.of(record);
  }

  synchronized int changes() {
    return changes;
  }

  /** Notes that the bean could not add a reminder or message. Its call must not commit without it by accident. */
  public void refused(RuntimeException why) {
    refusal = why;
  }

  boolean isRefusal(Throwable thrown) {
    RuntimeException last = refusal;
    return last != null && (thrown == last || thrown.getCause() == last);
  }
}
