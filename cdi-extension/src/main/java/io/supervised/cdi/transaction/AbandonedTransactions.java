package io.supervised.cdi.transaction;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Rolls back a transaction that the code of a child has left open, which the next call on that thread would join. Thread-safe. */
public final class AbandonedTransactions {

  private final BeanManager container;
  private final TransactionRegistry registry;
  private final Class<?> bean;

  /** A runtime without transactions must not pay for a failing look-up in each call. */
  private volatile boolean unsupported;

  public AbandonedTransactions(BeanManager container, Class<?> bean) {
    this.container = container;
    this.registry = new TransactionRegistry(container);
    this.bean = bean;
  }

  /**
   * Runs work of a child, in the application's contexts.
   *
   * @throws IllegalStateException if the work returns with a transaction that it has begun
   */
  public <V extends @Nullable Object> V rolledBackAfter(Callable<V> work) throws Exception {
    if (unsupported || !registry.isAvailable()) {
      unsupported = true;
      return work.call();
    } else if (registry.isInTransaction()) { // that of a local caller
      return work.call();
    }
    V result;
    try {
      result = work.call();
    } catch (Exception | Error failed) {
      if (registry.isInTransaction()) {
        rollBack();
      }
      throw failed;
    }
    if (registry.isInTransaction()) {
      rollBack();
      throw TransactionLog.LOG.leftOpen(bean.getName());
    }
    return result;
  }

  /** Runtimes offer different ones of these objects. */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  private void rollBack() {
    Instance<TransactionManager> manager =
        container.createInstance().select(TransactionManager.class);
    Instance<UserTransaction> user = container.createInstance().select(UserTransaction.class);
    try {
      if (manager.isResolvable()) {
        manager.get().rollback();
      } else if (user.isResolvable()) {
        user.get().rollback();
      } else {
        InitialContext.<UserTransaction>doLookup("java:comp/UserTransaction").rollback();
      }
    } catch (NamingException | SystemException | RuntimeException failed) {
      TransactionLog.LOG.notRolledBack(bean.getName(), failed);
    }
  }
}
