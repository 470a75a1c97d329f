package io.supervised.engine.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Transactions of our own in one table, which is made if it is missing and the database allows it. Thread-safe. */
public final class Transactions {

  private final Supplier<DataSource> dataSource;
  private final TableDefinition table;
  private final TimeLimit time = new TimeLimit();

  /**
   * None has begun yet.
   *
   * @param dataSource is asked for each connection
   */
  public Transactions(Supplier<DataSource> dataSource, TableDefinition table) {
    this.dataSource = dataSource;
    this.table = table;
  }

  /** What is done with a connection; what it does not commit is undone. */
  @FunctionalInterface
  public interface Work<V> {
    V on(Connection connection) throws SQLException, IOException;
  }

  /**
   * Does the work, or gives up. What is late may still be committed, as if the answer to it were lost.
   *
   * @param longest how long that may take, from the connection on
   * @throws java.sql.SQLTimeoutException if it takes longer
   * @throws Exception what the work throws, or the database
   */
  public <V> V within(Duration longest, Work<V> work) throws Exception {
    return borrow(longest, connection -> {
      int isolation = connection.getTransactionIsolation();
      try {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        return inTransaction(connection, same -> {
          table.makeIfMissing(same);
          return work.on(same);
        });
      } finally {
        restoreIsolation(connection, isolation);
      }
    });
  }

  /** As {@link #within}, without the round trips that set the isolation level and look for the table. */
  public <V> V withoutSetup(Duration longest, Work<V> work) throws Exception {
    return borrow(longest, connection -> inTransaction(connection, work));
  }

  private <V> V borrow(Duration longest, Work<V> work) throws Exception {
    Cancellation cancellation = new Cancellation();
    Callable<V> task = () -> {
      try (Connection connection = dataSource.get().getConnection()) {
        try {
          return work.on(cancellation.track(connection));
        } finally {
          cancellation.release();
        }
      }
    };
    return time.within(longest, task, cancellation::cancel);
  }

  /** Leaves no transaction open, since some pools commit on close. */
  private static <V> V inTransaction(Connection connection, Work<V> work)
      throws SQLException, IOException {
    boolean autoCommit = connection.getAutoCommit();
    try {
      connection.setAutoCommit(false);
      return work.on(connection);
    } finally {
      giveBack(connection, autoCommit);
    }
  }

  private static void restoreIsolation(Connection connection, int isolation) {
    try {
      connection.setTransactionIsolation(isolation);
    } catch (SQLException broken) {
      // the pool discards a broken connection
    }
  }

  private static void giveBack(Connection connection, boolean autoCommit) {
    try {
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
      connection.setAutoCommit(autoCommit);
    } catch (SQLException broken) {
      // what was committed is committed; and what was not ends with the connection
    }
  }
}
