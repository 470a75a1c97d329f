package io.supervised.engine.jdbc;

import io.supervised.engine.base.reflect.Reflection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Gives the transactions on a borrowed connection the isolation level READ COMMITTED, and has the server end one that stays idle, so that a frozen
 * node does not keep its locks. Closing restores the session. Not thread-safe.
 */
public final class BoundedTransactions implements AutoCloseable {

  private final Connection connection;
  private int previousIsolation = Connection.TRANSACTION_READ_COMMITTED;
  private int isolation = previousIsolation;

  /** The statement that restores the idle limit of the session, once that may have changed. */
  private @Nullable String idleRestoration;

  public BoundedTransactions(Connection connection) {
    this.connection = connection;
  }

  /** Returns the connection to work with. No transaction may be open. */
  public Connection begin(Duration maxIdle) throws SQLException {
    return begin(maxIdle, Connection.TRANSACTION_READ_COMMITTED, "READ COMMITTED");
  }

  /** As {@link #begin}, for a transaction whose statements all see the same commits. */
  public Connection beginSnapshot(Duration maxIdle) throws SQLException {
    return begin(maxIdle, Connection.TRANSACTION_REPEATABLE_READ, "REPEATABLE READ");
  }

  private Connection begin(Duration maxIdle, int level, String levelName) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    Optional<String> settings = dialect.transactionSettings(levelName, maxIdle);
    if (settings.isPresent()) {
      return beginningEachWith(settings.get());
    }
    previousIsolation = connection.getTransactionIsolation();
    isolation = level;
    connection.setTransactionIsolation(level);
    Optional<SessionSetting> idle = dialect.idleSeconds();
    if (idle.isPresent()) {
      idleRestoration = idle.get().restoration(connection, 0);
      idle.get().set(connection, Math.max(1, maxIdle.toSeconds()));
    }
    return connection;
  }

  private Connection beginningEachWith(String settings) {
    AtomicBoolean begun = new AtomicBoolean();
    return Reflection.proxy(Connection.class, (self, method, arguments) -> {
      if (method.getName().equals("commit") || method.getName().equals("rollback")) {
        begun.set(false);
      } else if (Statement.class.isAssignableFrom(method.getReturnType())
          && !begun.getAndSet(true)) {
        Statements.execute(connection, settings);
      }
      return Reflection.forward(method, connection, arguments);
    });
  }

  @Override
  public void close() {
    try {
      connection.rollback();
      if (idleRestoration != null) {
        Statements.execute(connection, idleRestoration);
      }
      if (previousIsolation != isolation) {
        connection.setTransactionIsolation(previousIsolation);
      }
    } catch (SQLException broken) {
      // the pool discards a broken connection
    }
  }
}
