package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.SqlErrors;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Runs the node's own transactions on one table, which is created if it is missing and the database allows it. Thread-safe. */
public final class TransactionRunner {

  private static final String NO_CONNECTION =
      "the data source provides no connection: the database is stopped or unreachable, or the pool is exhausted";

  private static final int ATTEMPTS = 20;

  private final Set<Cancellation> connecting = ConcurrentHashMap.newKeySet();
  private final SpareConnection connections;
  private final TableDefinition table;
  private final TimeLimit time = new TimeLimit();

  /** Whether the pool's isolation level was suitable at the last check, which can take a round trip. */
  private volatile boolean levelSuits;

  /**
   * Creates an instance without connecting.
   *
   * @param dataSource called for each connection
   */
  public TransactionRunner(Supplier<DataSource> dataSource, TableDefinition table) {
    this(new SpareConnection(dataSource), table);
  }

  /** Creates an instance that uses the spare connection, if one is kept. */
  public TransactionRunner(SpareConnection connections, TableDefinition table) {
    this.connections = connections;
    this.table = table;
  }

  /** Work on a connection. Changes that it does not commit are rolled back. */
  @FunctionalInterface
  public interface Work<V> {
    V on(Connection connection) throws SQLException, IOException;
  }

  /**
   * Runs a step, and repeats it if the database {@linkplain SqlErrors#isRolledBack rolls it back} because of a conflict. Even a
   * transaction on a row of its own can lose a deadlock: on MariaDB and MySQL, to a statement that creates an index.
   *
   * @throws Exception any other failure of the step, or its conflict in the last of 20 attempts
   */
  public static <V> V repeatingOnConflict(Callable<V> step) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        return step.call();
      } catch (SQLException failed) {
        if (attempt == ATTEMPTS || !SqlErrors.isRolledBack(failed)) {
          throw failed;
        }
      }
    }
  }

  /**
   * Runs the work within a time limit. Late work may still commit, as if its reply were lost. On PostgreSQL and MariaDB, the server
   * releases the locks of a frozen node after the same time.
   *
   * @param timeout the time limit, which includes obtaining the connection
   * @throws java.sql.SQLTimeoutException if the work exceeds the limit
   * @throws Exception if the work or the database fails
   */
  public <V> V within(Duration timeout, Work<V> work) throws Exception {
    return withoutSetup(timeout, connection -> {
      connection.rollback(); // the pool's validation query may have begun a transaction
      try (BoundedTransactions bounded = new BoundedTransactions(connection)) {
        Connection same = bounded.begin(timeout);
        table.createIfMissing(same);
        return work.on(same);
      }
    });
  }

  /**
   * As {@link #within}, without the round trips that set the idle limit and look for the table. The pool's isolation
   * level stays if its reads neither see uncommitted rows nor block writes.
   */
  public <V> V withoutSetup(Duration timeout, Work<V> work) throws Exception {
    return inAnyMode(timeout, connection -> {
      connection.setAutoCommit(false);
      return work.on(connection);
    });
  }

  /** As {@link #withoutSetup}, for a read of many rows. */
  public <V> V scanning(Duration timeout, Work<V> work) throws Exception {
    return onConnection(timeout, true, connection -> {
      connection.setAutoCommit(false);
      Dialect.of(connection).beginScan(connection);
      return work.on(connection);
    });
  }

  /** Runs work whose statements each commit by themselves. */
  public <V> V autoCommitting(Duration timeout, Work<V> work) throws Exception {
    return inAnyMode(timeout, connection -> {
      connection.setAutoCommit(true);
      return work.on(connection);
    });
  }

  /** As {@link #withoutSetup}, for work that chooses the auto-commit mode. Leaves no transaction open, since some pools commit on close. */
  public <V> V inAnyMode(Duration timeout, Work<V> work) throws Exception {
    return onConnection(timeout, !levelSuits, work);
  }

  private <V> V onConnection(Duration timeout, boolean checkLevel, Work<V> work) throws Exception {
    Cancellation cancellation = new Cancellation();
    Callable<V> task = () -> {
      try (SpareConnection.Loan loan = connections.borrow()) {
        Connection connection = loan.connection;
        connecting.remove(cancellation);
        boolean autoCommit = connection.getAutoCommit();
        OptionalInt replacedLevel = OptionalInt.empty();
        try {
          Connection tracked = cancellation.track(connection);
          if (checkLevel) {
            replacedLevel = replaceUnsuitableLevel(tracked);
          }
          V result = work.on(tracked);
          loan.succeeded();
          return result;
        } finally {
          resetConnection(connection, autoCommit, replacedLevel);
          cancellation.release();
        }
      }
    };
    connecting.add(cancellation);
    try {
      return time.within(timeout, task, cancellation::cancel);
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

  /**
   * Sets READ COMMITTED if reads at the pool's level would see uncommitted rows or block writes, and returns the level
   * that it has replaced.
   */
  private OptionalInt replaceUnsuitableLevel(Connection connection) throws SQLException {
    OptionalInt unsuitable = Dialect.of(connection).unsuitableLevel(connection);
    levelSuits = unsuitable.isEmpty();
    if (unsuitable.isPresent()) {
      rollBack(connection);
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }
    return unsuitable;
  }

  /** A level cannot change within a transaction, and even the pool's validation query may have begun one. */
  private static void rollBack(Connection connection) throws SQLException {
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
  }

  private static void resetConnection(
      Connection connection, boolean autoCommit, OptionalInt level) {
    try {
      rollBack(connection);
      if (level.isPresent()) {
        connection.setTransactionIsolation(level.getAsInt());
      }
      connection.setAutoCommit(autoCommit);
    } catch (SQLException broken) {
      // commits are durable, and uncommitted changes end with the connection
    }
  }
}
