package io.supervised.engine.jdbc;

import io.supervised.engine.base.reflect.Reflection;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives the transactions on a borrowed connection the isolation level READ COMMITTED, and has the server end one that stays idle, so that a frozen
 * node does not keep its locks. Closing restores the session. Not thread-safe.
 */
public final class BoundedTransactions implements AutoCloseable {

  private final Connection connection;
  private int previousIsolation = Connection.TRANSACTION_READ_COMMITTED;
  private int isolation = previousIsolation;
  private long previousTimeout = -1;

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
    Dialect product = Dialect.of(connection);
    if (product == Dialect.POSTGRESQL) {
      // behind PgBouncer, a setting of the session would reach other clients
      return beginningEachWith("SET TRANSACTION ISOLATION LEVEL " + levelName + ";"
          + " SET LOCAL idle_in_transaction_session_timeout = "
          + Math.min(Integer.MAX_VALUE, maxIdle.toMillis()));
    }
    previousIsolation = connection.getTransactionIsolation();
    isolation = level;
    connection.setTransactionIsolation(level);
    if (product == Dialect.MARIADB) {
      try (Statement query = connection.createStatement();
          ResultSet row = query.executeQuery("SELECT @@idle_transaction_timeout")) {
        previousTimeout = row.next() ? row.getLong(1) : 0;
      }
      Statements.execute(
          connection, "SET idle_transaction_timeout = " + Math.max(1, maxIdle.toSeconds()));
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
      if (previousTimeout >= 0) {
        Statements.execute(connection, "SET idle_transaction_timeout = " + previousTimeout);
      }
      if (previousIsolation != isolation) {
        connection.setTransactionIsolation(previousIsolation);
      }
    } catch (SQLException broken) {
      // the pool discards a broken connection
    }
  }
}
