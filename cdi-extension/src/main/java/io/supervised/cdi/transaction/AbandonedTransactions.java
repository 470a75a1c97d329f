package io.supervised.cdi.transaction;

import io.supervised.engine.base.failure.Unchecked;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Rolls back a transaction that the application has left open on a thread of the node, where the next call or observer would join it. Thread-safe. */
public final class AbandonedTransactions {

  private final BeanManager container;
  private final TransactionRegistry registry;

  /** A runtime without transactions must not pay for a failing look-up in each call. */
  private volatile boolean unsupported;

  private volatile boolean checksCallbacks;

  public AbandonedTransactions(BeanManager container) {
    this.container = container;
    this.registry = new TransactionRegistry(container);
  }

  /**
   * Runs code of a bean, in the application's contexts.
   *
   * @throws IllegalStateException if the work returns with a transaction that it has begun
   */
  public <V extends @Nullable Object> V rolledBackAfter(Class<?> bean, Callable<V> work)
      throws Exception {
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
        rollBack(bean.getName());
      }
      throw failed;
    }
    if (registry.isInTransaction()) {
      rollBack(bean.getName());
      throw TransactionLog.LOG.leftOpen(bean.getName());
    }
    return result;
  }

  /** Notifies an observer, in the application's contexts. One that returns with an open transaction has failed. */
  public void notify(ObserverMethod<?> observer, Runnable notification) {
    Unchecked.call(
        () -> rolledBackAfter(observer.getBeanClass(), Executors.callable(notification)));
  }

  /** Enables {@link #afterCallback}. Called on a thread of the application, because those of callbacks may lack its JNDI names. */
  public void checkCallbacks() {
    checksCallbacks = registry.isAvailable();
  }

  /** Called on the thread that has completed a stage of the application or signalled its subscriber. Never throws. */
  public void afterCallback() {
    try {
      if (checksCallbacks && registry.isInTransaction()) {
        TransactionLog.LOG.leftOpenByCallback(Thread.currentThread().getName());
        rollBack("the application");
      }
    } catch (RuntimeException containerStopped) {
      TransactionLog.LOG.debug("The transaction registry is not usable", containerStopped);
    }
  }

  /** Runtimes offer different ones of these objects. */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  private void rollBack(String bean) {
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
      TransactionLog.LOG.notRolledBack(bean, failed);
    }
  }
}
