package io.supervised.engine.jdbc.table;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The {@link TransactionalRows} of the entry table. */
record TableRows(
    Supplier<DataSource> dataSource,
    EntryTable table,
    TransactionRunner transactions,
    Duration limit)
    implements TransactionalRows {

  @Override
  public byte @Nullable [] read(String key) throws SQLException {
    return inOwnTransaction(connection -> table.entry(connection, key)).orElse(null);
  }

  @Override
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

  @Override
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
