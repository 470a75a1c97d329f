package io.supervised.cdi.transaction;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.Serializable;

/** Reports the transactions of the container's own bean to the {@link CommitGuard}, however the application has obtained it. */
@Decorator
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public abstract class UserTransactionDecorator implements UserTransaction, Serializable {

  private static final long serialVersionUID = 1L;

  @Inject
  @Delegate
  @Any
  @SuppressWarnings("serial") // the container's own objects can be passivated
  UserTransaction delegate;

  @Override
  public void begin() throws NotSupportedException, SystemException {
    delegate.begin();
    CommitGuard.transactionBegan();
  }
}
