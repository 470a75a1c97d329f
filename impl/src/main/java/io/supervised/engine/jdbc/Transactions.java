package io.supervised.engine.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Transactions of our own in one table, which is made if it is missing and the database allows it. Thread-safe. */
public final class Transactions {

  private static final String NO_CONNECTION =
      "the data source provides no connection: the database is stopped or unreachable, or the pool is exhausted";

  private final Set<Cancellation> connecting = ConcurrentHashMap.newKeySet();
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
   * Does the work, or gives up. What is late may still be committed, as if the answer to it were lost. On PostgreSQL and MariaDB, the server
   * releases the locks of a node that freezes after the same time.
   *
   * @param longest how long that may take, from the connection on
   * @throws java.sql.SQLTimeoutException if it takes longer
   * @throws Exception what the work throws, or the database
   */
  public <V> V within(Duration longest, Work<V> work) throws Exception {
    return withoutSetup(longest, connection -> {
      connection.rollback(); // the pool's validation query may have begun a transaction
      try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
        Connection same = bounded.begin(longest);
        table.makeIfMissing(same);
        return work.on(same);
      }
    });
  }

  /** As {@link #within}, without the round trips that set the isolation level and the idle limit, and look for the table. */
  public <V> V withoutSetup(Duration longest, Work<V> work) throws Exception {
    return inAnyMode(longest, connection -> {
      connection.setAutoCommit(false);
      return work.on(connection);
    });
  }

  /** As {@link #withoutSetup}, for work that chooses the auto-commit mode. Leaves no transaction open, since some pools commit on close. */
  public <V> V inAnyMode(Duration longest, Work<V> work) throws Exception {
    Cancellation cancellation = new Cancellation();
    Callable<V> task = () -> {
      try (Connection connection = dataSource.get().getConnection()) {
        connecting.remove(cancellation);
        boolean autoCommit = connection.getAutoCommit();
        try {
          return work.on(cancellation.track(connection));
        } finally {
          giveBack(connection, autoCommit);
          cancellation.release();
        }
      }
    };
    connecting.add(cancellation);
    try {
      return time.within(longest, task, cancellation::cancel);
    } catch (SQLTimeoutException late) {
      throw connecting.contains(cancellation) && late.getCause() == null
          ? new SQLTimeoutException(late.getMessage() + "; " + NO_CONNECTION)
          : late;
    } finally {
      connecting.remove(cancellation);
    }
  }

  /** Explains a delay if work is waiting for a connection. A pool reports the reason only after its own, much longer timeout. */
  public Optional<String> delay() {
    return connecting.isEmpty() ? Optional.empty() : Optional.of(NO_CONNECTION);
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
