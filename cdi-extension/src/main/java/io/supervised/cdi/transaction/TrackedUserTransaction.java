package io.supervised.cdi.transaction;

import io.supervised.engine.child.commit.CallTransactions;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import org.jspecify.annotations.Nullable;

/** Replaces the {@link UserTransaction} in a field of a child, and reports the transactions that its methods demarcate. */
record TrackedUserTransaction(UserTransaction delegate, TransactionRegistry registry)
    implements UserTransaction {
  @Override
  public void begin() throws NotSupportedException, SystemException {
    delegate.begin();
    CallTransactions call = CallTransactions.current();
    if (call != null && !call.isActive() && registry.isInTransaction()) {
      call.begin(registry.track(), true);
    }
  }

  @Override
  public void commit()
      throws RollbackException, HeuristicMixedException, HeuristicRollbackException,
          SystemException {
    prepare();
    try {
      delegate.commit();
    } catch (Exception | Error failed) {
      settle(failed);
      throw failed;
    }
    settle(null);
  }

  private void prepare() throws RollbackException, SystemException {
    CallTransactions call = CallTransactions.current();
    try {
      if (call != null && call.isActive()) {
        registry.prepare(call);
      }
    } catch (RuntimeException refused) {
      rollback();
      RollbackException rolledBack = new RollbackException(refused.getMessage());
      rolledBack.initCause(refused);
      throw rolledBack;
    }
  }

  @Override
  public void rollback() throws SystemException {
    try {
      delegate.rollback();
    } finally {
      settle(null);
    }
  }

  @Override
  public void setRollbackOnly() throws SystemException {
    delegate.setRollbackOnly();
  }

  @Override
  public int getStatus() throws SystemException {
    return delegate.getStatus();
  }

  @Override
  public void setTransactionTimeout(int seconds) throws SystemException {
    delegate.setTransactionTimeout(seconds);
  }

  private static void settle(@Nullable Throwable thrown) {
    CallTransactions call = CallTransactions.current();
    if (call != null) {
      call.settle(thrown);
    }
  }
}
