package io.supervised.engine.jdbc.table;

import io.supervised.StartupException;
import io.supervised.engine.jdbc.SpareConnection;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.TableDefinition;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.OtherClusters;
import io.supervised.engine.registry.store.backend.RowLoss;
import io.supervised.engine.registry.store.backend.SharedTable;
import io.supervised.engine.registry.store.backend.StoreLocation.Opened;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** The table as one incarnation of a node uses it. */
public final class TableBackend implements SharedTable {
  /** The base time limit for reading, which allows for a pool's slow first connection and for many rows. */
  static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  static final Duration PER_ROW = Duration.ofMillis(5);

  private final Supplier<DataSource> dataSource;
  private final SpareConnection spare;
  private final EntryTable table;
  private final TransactionRunner transactions;

  private final Duration limit;
  private final AtomicBoolean stale = new AtomicBoolean();
  private final boolean refuses;
  private final TableMigration migration;
  private final RollbackDetector timeline;
  private final LossAssessment loss;
  private final RowWriter writer;

  /** Separate, so that checks which hang do not count against the writes. */
  private final TransactionRunner checks;

  private volatile boolean unreachable;

  /** The entries read at startup, which need not be written while the node restores them. */
  private volatile Map<String, byte[]> known = Map.of();

  TableBackend(
      Supplier<DataSource> dataSource,
      SpareConnection spare,
      EntryTable table,
      TransactionRunner transactions,
      FailurePolicy policy) {
    this.dataSource = dataSource;
    this.spare = spare;
    this.table = table;
    this.transactions = transactions;
    this.migration = new TableMigration(
        table, new TransactionRunner(dataSource, EntryTable.DEFINITION), TableMigration.SETTLING);
    this.checks = new TransactionRunner(dataSource, EntryTable.DEFINITION);
    this.timeline =
        new RollbackDetector(table, policy.refuses(), () -> stale.set(true), migration::observe);
    this.loss = new LossAssessment(table, timeline.losses());
    this.writer = new RowWriter(table, timeline, policy.refuses());
    this.limit = policy.hardLimit();
    this.refuses = policy.refuses();
  }

  /** Checks that the table is writable. */
  Opened open(SpillFile spill) {
    return starting(() -> {
      transactions.within(READ_TIMEOUT, connection -> {
        table.checkWritable(connection);
        return true;
      });
      stamp(READ_TIMEOUT);
      return new Opened(
          (segmentOfKey, observer) ->
              starting(() -> load(new LoadedEntries(spill, segmentOfKey), observer)),
          this);
    });
  }

  @Override
  public boolean isMigrated() {
    return migration.isComplete();
  }

  @Override
  public void migrateIfDue(BooleanSupplier responsible) {
    migration.runIfDue(responsible);
  }

  @Override
  public EntryArchive archive(String node, Function<EntryChange, CompletionStage<Void>> writes) {
    TransactionRunner runner = new TransactionRunner(dataSource, EntryTable.DEFINITION);
    TransactionRunner shortReads = new TransactionRunner(spare, EntryTable.DEFINITION);
    return new TableArchive(
        node, table, runner, shortReads, limit, timeline, migration, writes, writer::lookedUp);
  }

  public EntryTable entries() {
    return table;
  }

  /** Creates a runner of its own for another table of the same database. */
  public TransactionRunner transactionsOn(TableDefinition other) {
    return new TransactionRunner(dataSource, other);
  }

  private boolean skipsArchivedRows() {
    return refuses && migration.isComplete();
  }

  private LoadedEntries load(LoadedEntries entries, BiConsumer<String, byte[]> observer)
      throws Exception {
    reload((key, entry) -> {
      observer.accept(key, entry);
      entries.add(key, entry);
    });
    known = entries;
    if (entries.isEmpty() && !migration.isComplete()) {
      OtherClusters.warn(
          this, table.origin(), transactions.withoutSetup(READ_TIMEOUT, TableBackend::clustersIn));
    }
    return entries;
  }

  @Override
  public void reload(BiConsumer<String, byte[]> action) throws Exception {
    boolean skips = skipsArchivedRows();
    if (refuses) {
      checks.inAnyMode(READ_TIMEOUT, connection -> {
        timeline.protectLoad(connection, skips);
        return true;
      });
    }
    read(skips, action);
  }

  @Override
  public long lastArchivedRound() {
    return skipsArchivedRows()
        ? starting(() -> transactions.withoutSetup(
            READ_TIMEOUT, connection -> TableArchive.lastRound(table, connection)))
        : 0;
  }

  @Override
  public Optional<RowLoss> loss() throws Exception {
    return checks.inAnyMode(READ_TIMEOUT, loss::read);
  }

  @Override
  public boolean acceptLoss() throws Exception {
    return checks.inAnyMode(limit, timeline::acceptLoss);
  }

  @Override
  public List<Problem> problems() {
    return loss.problem().stream().toList();
  }

  @Override
  public Map<String, String> write(List<EntryChange> changes) throws Exception {
    if (changes.isEmpty()) {
      checkWritable();
      return Map.of();
    }
    List<EntryChange> unknown = changes.stream()
        .filter(
            change -> change.removal() || !Arrays.equals(known.get(change.key()), change.entry()))
        .toList();
    if (unknown.isEmpty()) {
      return Map.of();
    }
    Map<String, String> later =
        transactions.inAnyMode(limit, connection -> writer.write(connection, unknown));
    unreachable = false;
    return later;
  }

  private void checkWritable() throws Exception {
    transactions.withoutSetup(limit, connection -> {
      if (EntryTable.DEFINITION.createIfMissing(connection)) {
        stale.set(true);
      }
      table.checkWritable(connection);
      return true;
    });
    unreachable = false;
  }

  private void stamp(Duration timeout) throws Exception {
    checks.inAnyMode(timeout, connection -> {
      timeline.stampAndMark(connection);
      return true;
    });
  }

  @Override
  public void checkForLoss(EntryLookup registry) throws Exception {
    checks.inAnyMode(limit, connection -> {
      timeline.check(connection, registry);
      if (table.awaitsColumns()) {
        table.detectColumns(connection);
      }
      loss.update(connection);
      return true;
    });
  }

  @Override
  public boolean hasRolledBack() {
    return timeline.hasRolledBack();
  }

  @Override
  public void read(BiConsumer<String, byte[]> action) throws Exception {
    read(skipsArchivedRows(), action);
  }

  private void read(boolean onlyResident, BiConsumer<String, byte[]> action) throws Exception {
    String condition = onlyResident ? " AND status = " + RowIndex.RESIDENT : "";
    long rows =
        transactions.scanning(READ_TIMEOUT, connection -> table.count(connection, condition));
    transactions.scanning(READ_TIMEOUT.plus(PER_ROW.multipliedBy(rows)), connection -> {
      if (onlyResident) {
        TableArchive.readResident(table, connection, action);
      } else {
        table.read(connection, "", action);
      }
      return true;
    });
  }

  @Override
  public Optional<String> delay() {
    return transactions.delay();
  }

  @Override
  public boolean rejectsSingleEntries() {
    boolean wasUnreachable = unreachable;
    try {
      checkWritable();
      return !wasUnreachable;
    } catch (Exception | Error alsoFails) {
      unreachable = true;
      return false;
    }
  }

  @Override
  public void synchronize(LocalEntries entries, Consumer<EntryChange> missing) throws Exception {
    stamp(limit); // this node relies on the rows that it is about to see
    Map<String, byte[]> restored = known;
    known = Map.of();
    EntryBatches.forEach(entries::forEach, batch -> {
      List<Row> rows = batch.entrySet().stream()
          .filter(entry -> !Arrays.equals(restored.get(entry.getKey()), entry.getValue()))
          .map(entry -> table.row(EntryChange.write(entry.getKey(), entry.getValue())))
          .toList();
      if (!rows.isEmpty()) {
        transactions
            .withoutSetup(
                limit.plus(PER_ROW.multipliedBy(rows.size())),
                connection -> unwritten(connection, rows, entries))
            .forEach(missing);
      }
    });
  }

  private List<EntryChange> unwritten(Connection connection, List<Row> rows, LocalEntries entries)
      throws SQLException {
    Map<String, String> stored = table.newness(connection, rows);
    Set<String> purged = new PurgedRows(table, refuses, entries)
        .among(
            connection,
            rows.stream().filter(row -> !stored.containsKey(row.id())).toList());
    return rows.stream()
        .filter(row -> !purged.contains(row.id())
            && row.newness().compareTo(stored.getOrDefault(row.id(), "")) > 0)
        .map(Row::change)
        .toList();
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public boolean isStale() {
    return stale.getAndSet(false);
  }

  @Override
  public String toString() {
    return "table supervised_entry";
  }

  /** Reads the whole table, so only a cluster without rows does this. */
  private static List<String> clustersIn(Connection connection) throws SQLException {
    List<String> names =
        Statements.texts(connection, "SELECT DISTINCT cluster_name FROM supervised_entry");
    names.removeIf(name -> name.startsWith("#")); // the nodes' own bookkeeping
    return names;
  }

  /** Runs a step of the startup, which fails if the database is unusable. A step that conflicts with the running nodes is repeated. */
  public static <V> V starting(Callable<V> step) {
    try {
      return TransactionRunner.repeatingOnConflict(step);
    } catch (StartupException clear) {
      throw clear;
    } catch (Exception unusable) {
      throw StoreLog.LOG.noDatabase(FailureText.of(unusable), unusable);
    }
  }
}
