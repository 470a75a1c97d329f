package io.supervised.cdi.transaction;

import io.supervised.engine.child.commit.Transaction;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Observes one JTA transaction. A transaction that times out completes on another thread. */
final class JtaTransaction implements Transaction, Synchronization {

  /** A chain of causes can be a cycle. */
  private static final int MAX_CAUSES = 10;

  private volatile Outcome outcome = Outcome.ACTIVE;
  private volatile @Nullable Throwable ofMethod;

  @Override
  public void beforeCompletion() {
    // The call is prepared earlier, while the transaction can still be suspended and enlist.
  }

  @Override
  public void afterCompletion(int status) {
    outcome = status == Status.STATUS_COMMITTED ? Outcome.COMMITTED : Outcome.ROLLED_BACK;
  }

  @Override
  public void methodThrew(Throwable thrown) {
    ofMethod = thrown;
  }

  @Override
  public Outcome outcome(@Nullable Throwable thrown) {
    if (isFailureOfCommit(thrown)) {
      outcome = Outcome.ROLLED_BACK;
    }
    return outcome;
  }

  /** Narayana completes a transaction with a heuristic outcome as committed, so that only the exception shows it. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isFailureOfCommit(@Nullable Throwable thrown) {
    return Stream.iterate(thrown, cause -> cause != null && cause != ofMethod, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(cause -> cause instanceof HeuristicMixedException
            || cause instanceof HeuristicRollbackException
            || cause instanceof SystemException);
  }
}
