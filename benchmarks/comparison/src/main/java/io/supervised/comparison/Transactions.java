package io.supervised.comparison;

import com.arjuna.ats.jta.common.jtaPropertyManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** Lets the connections of a pool take part in transactions: local ones, or those of Narayana. Thread-safe. */
final class Transactions {

  private final DataSource pool;
  private final ScopedValue<Connection> local = ScopedValue.newInstance();

  Transactions(DataSource pool) {
    this.pool = pool;
  }

  /** Gives a thread the connection of its {@linkplain #inLocal local transaction}. */
  DataSource localSource() {
    return replacing(
        DataSource.class,
        pool,
        "getConnection",
        () -> local.isBound() ? local.get() : pool.getConnection());
  }

  void inLocal(Runnable work) {
    try (Connection connection = pool.getConnection()) { // the pool rolls back what is left
      connection.setAutoCommit(false);
      ScopedValue.where(local, shared(connection)).run(work);
      connection.commit();
    } catch (SQLException failed) {
      throw new CompletionException(failed);
    }
  }

  /** Enlists one connection in each JTA transaction, as a data source without XA does in a server. */
  DataSource jtaSource() {
    return replacing(DataSource.class, pool, "getConnection", this::enlisted);
  }

  static void inJta(Runnable work) {
    try {
      manager().begin();
      try {
        work.run();
      } catch (RuntimeException failed) {
        manager().rollback();
        throw failed;
      }
      manager().commit();
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }

  static TransactionSynchronizationRegistry registry() {
    return jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry();
  }

  private static TransactionManager manager() {
    return com.arjuna.ats.jta.TransactionManager.transactionManager();
  }

  private Connection enlisted() throws Exception {
    if (manager().getStatus() != Status.STATUS_ACTIVE) {
      return pool.getConnection();
    }
    if (registry().getResource(this) == null) {
      Connection connection = pool.getConnection();
      connection.setAutoCommit(false);
      manager().getTransaction().enlistResource(new OnePhase(connection));
      registry().putResource(this, shared(connection));
    }
    return (Connection) registry().getResource(this);
  }

  /** Only its transaction closes it. */
  private static Connection shared(Connection connection) {
    return replacing(Connection.class, connection, "close", () -> null);
  }

  private static <T> T replacing(
      Class<T> type, T target, String name, Callable<@Nullable Object> replacement) {
    return type.cast(Proxy.newProxyInstance(
        Transactions.class.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
          try {
            return method.getName().equals(name)
                ? replacement.call()
                : method.invoke(target, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        }));
  }

  private record OnePhase(Connection connection) implements XAResource {
    @Override
    public void commit(Xid id, boolean onePhase) throws XAException {
      try (connection) {
        connection.commit();
      } catch (SQLException failed) {
        throw failure(failed);
      }
    }

    @Override
    public void rollback(Xid id) throws XAException {
      try (connection) {
        connection.rollback();
      } catch (SQLException failed) {
        throw failure(failed);
      }
    }

    private static XAException failure(SQLException cause) {
      return (XAException) new XAException(XAException.XAER_RMFAIL).initCause(cause);
    }

    @Override
    public int prepare(Xid id) throws XAException {
      throw new XAException(XAException.XAER_PROTO);
    }

    @Override
    public void start(Xid id, int flags) {}

    @Override
    public void end(Xid id, int flags) {}

    @Override
    public void forget(Xid id) {}

    @Override
    public Xid[] recover(int flags) {
      return new Xid[0];
    }

    @Override
    public boolean isSameRM(XAResource other) {
      return false;
    }

    @Override
    public int getTransactionTimeout() {
      return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
      return false;
    }
  }
}
