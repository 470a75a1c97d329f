package io.supervised.engine.registry.store.table;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.jdbc.SqlErrors;
import io.supervised.engine.base.jdbc.TransactionRunner;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.table.EntryTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Direct access to single rows, for children whose state is written in the application's transaction. No exception contains state. Thread-safe. */
public record TransactionalRows(
    Supplier<DataSource> dataSource,
    EntryTable table,
    TransactionRunner transactions,
    Duration limit) {

  /** Reads the committed entry of a key, outside the caller's transaction; null if there is none. */
  public byte @Nullable [] read(String key) throws SQLException {
    return inOwnTransaction(connection -> table.entry(connection, key)).orElse(null);
  }

  /**
   * Replaces an entry if the row has the expected version, outside the caller's transaction. Waits briefly for a transaction that has
   * locked the row. On PostgreSQL and MariaDB, then ends its session, because a frozen previous owner would never release the lock.
   *
   * @param expected null if there must be no row
   * @throws SQLException if the outcome is unknown
   */
  public boolean replace(String key, byte @Nullable [] expected, byte[] entry) throws SQLException {
    Row row = row(key, entry);
    return inOwnTransaction(connection -> {
      RowStatements statements = RowStatements.own(table, connection);
      while (true) { // until the time limit aborts the connection
        try {
          return statements.claim(row, expected == null ? null : EntryCodec.newness(expected));
        } catch (SQLException failed) {
          if (!statements.isLockTimeout(failed) || Thread.currentThread().isInterrupted()) {
            throw failed;
          } else if (statements.endLockingSession(row)) {
            StoreLog.LOG.sessionEnded(row.change().child());
          }
        }
      }
    });
  }

  /**
   * Replaces an older entry within the transaction of the calling thread, and does not commit.
   *
   * @return false if the row is missing or not older
   * @throws SQLException also if the connection is not enlisted in a transaction
   */
  public boolean updateInTransaction(String key, byte[] entry) throws SQLException {
    Row row = row(key, entry);
    try (Connection connection = dataSource.get().getConnection()) {
      if (!Enlistment.isEnlisted(connection)) {
        throw new SQLException(StoreLog.LOG.notEnlisted());
      }
      boolean updated = RowStatements.of(table, connection).updateInTransaction(row);
      if (updated && row.changesTerms()) {
        StateTerms.write(connection, Map.of(row.id(), requireNonNull(row.terms())), id -> true);
      }
      return updated;
    } catch (SQLException failed) {
      throw withoutState(failed);
    }
  }

  private Row row(String key, byte[] entry) {
    Row row = table.row(EntryChange.write(key, entry));
    return table.terms().map(terms -> terms.attach(row, null)).orElse(row);
  }

  private <V> V inOwnTransaction(TransactionRunner.Work<V> work) throws SQLException {
    try {
      return transactions.inAnyMode(limit, work);
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw withoutState(failed);
    }
  }

  private static SQLException withoutState(Exception failed) {
    return new SQLException(
        SqlErrors.describe(failed), failed instanceof SQLException sql ? sql.getSQLState() : null);
  }
}
