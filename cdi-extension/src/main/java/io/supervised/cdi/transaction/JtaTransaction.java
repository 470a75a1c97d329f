package io.supervised.cdi.transaction;

import io.supervised.engine.child.commit.Transaction;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import org.jspecify.annotations.Nullable;

/** Observes one JTA transaction. A transaction that times out completes on another thread. */
final class JtaTransaction implements Transaction, Synchronization {

  private volatile Outcome outcome = Outcome.ACTIVE;

  @Override
  public void beforeCompletion() {
    // The call is prepared earlier, while the transaction can still be suspended and enlist.
  }

  @Override
  public void afterCompletion(int status) {
    outcome = status == Status.STATUS_COMMITTED ? Outcome.COMMITTED : Outcome.ROLLED_BACK;
  }

  @Override
  public Outcome outcome(@Nullable Throwable thrown) {
    return outcome;
  }
}
