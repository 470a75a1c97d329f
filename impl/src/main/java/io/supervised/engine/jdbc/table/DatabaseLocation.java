package io.supervised.engine.jdbc.table;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.jdbc.JdbcDatabase;
import io.supervised.engine.jdbc.SpareConnection;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.StoreLocation;
import io.supervised.engine.registry.store.backend.TableUsers;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import javax.sql.DataSource;

/** A store in the application's database, in which all nodes write to one table. */
public final class DatabaseLocation implements StoreLocation {

  private final Supplier<DataSource> dataSource;
  private final SpareConnection spare;
  private final EntryTable table;
  private final TransactionRunner transactions;
  private final boolean mayBeInProcess;

  DatabaseLocation(Supplier<DataSource> dataSource, Origin origin, boolean mayBeInProcess) {
    this.mayBeInProcess = mayBeInProcess;
    this.dataSource = dataSource;
    this.spare = new SpareConnection(dataSource);
    this.table = new EntryTable(origin);
    this.transactions = new TransactionRunner(dataSource, EntryTable.DEFINITION);
  }

  @Override
  public Optional<SharedDatabase> database(FailurePolicy policy) {
    List<String> ids =
        List.of(table.markerId(), EntryTable.BOOKKEEPING.id(LossDetector.witnessKey(table)));
    TransactionRunner.Work<Boolean> indexed =
        connection -> !table.contents(connection, ids).isEmpty();
    return Optional.of(new JdbcDatabase(
        DatabaseRole.STORE,
        dataSource,
        policy.refuses() ? Optional.of(indexed) : Optional.empty(),
        mayBeInProcess));
  }

  @Override
  public Optional<TransactionalRows> transactionalRows(FailurePolicy policy) {
    TransactionRunner own = new TransactionRunner(dataSource, EntryTable.DEFINITION);
    return Optional.of(new TableRows(dataSource, table, own, policy.hardLimit()));
  }

  @Override
  public Optional<OutboxRows> outboxRows(FailurePolicy policy) {
    return Optional.of(
        new OutboxTable(dataSource, spare, table.origin().cluster(), policy.hardLimit()));
  }

  @Override
  public Optional<TableUsers> users() {
    return Optional.of(
        new UsageRows(table, new TransactionRunner(dataSource, EntryTable.DEFINITION)));
  }

  @Override
  public String toString() {
    return "table supervised_entry";
  }

  @Override
  public Path scratchDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  @Override
  public void indexBy(ToIntFunction<String> segmentOfKey) {
    table.indexBy(segmentOfKey);
  }

  @Override
  public Opened open(String node, FailurePolicy policy, SpillFile spill) {
    return new TableBackend(dataSource, spare, table, transactions, policy).open(spill);
  }

  @Override
  public boolean isShared() {
    return true;
  }
}
