package io.supervised.engine.registry.store;

import io.supervised.StartupException;
import io.supervised.engine.base.jdbc.DatabaseRole;
import io.supervised.engine.base.jdbc.SharedDatabase;
import io.supervised.engine.base.jdbc.TransactionRunner;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.spill.SpillMap;
import io.supervised.engine.registry.store.EntryTable.Row;
import io.supervised.engine.registry.store.JournalFormat.Origin;
import io.supervised.engine.registry.store.Store.Entries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** A store in the application's database, in which all nodes write to one table. */
final class DatabaseLocation implements StoreLocation {

  /** The base time limit for reading, which allows for a pool's slow first connection and for many rows. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration PER_ROW = Duration.ofMillis(5);

  private final Supplier<DataSource> dataSource;
  private final EntryTable table;
  private final TransactionRunner transactions;

  DatabaseLocation(Supplier<DataSource> dataSource, Origin origin) {
    this.dataSource = dataSource;
    this.table = new EntryTable(origin);
    this.transactions = new TransactionRunner(dataSource, EntryTable.DEFINITION);
  }

  SharedDatabase shared() {
    return new SharedDatabase(DatabaseRole.STORE, dataSource);
  }

  TransactionalRows transactionalRows(FailurePolicy policy) {
    return new TransactionalRows(dataSource, table, policy.hardLimit());
  }

  @Override
  public Path scratchDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  @Override
  public Opened open(String node, FailurePolicy policy, SpillFile spill) {
    try {
      Map<String, byte[]> entries = new SpillMap(spill, RESIDENT_BYTES);
      TableBackend rows = new TableBackend(entries, policy.hardLimit());
      Duration timeToRead = timeToRead(transactions.within(READ_TIMEOUT, table::count));
      rows.stamp(READ_TIMEOUT);
      transactions.within(timeToRead, connection -> {
        table.read(connection, entries::put);
        table.checkWritable(connection);
        return entries;
      });
      return new Opened(entries, rows);
    } catch (StartupException clear) {
      throw clear;
    } catch (Exception unusable) {
      throw StoreLog.LOG.noDatabase(FailureText.of(unusable), unusable);
    }
  }

  @Override
  public void read(BiConsumer<String, byte[]> action) throws Exception {
    transactions.withoutSetup(
        timeToRead(transactions.withoutSetup(READ_TIMEOUT, table::count)), connection -> {
          table.read(connection, action);
          return true;
        });
  }

  private static Duration timeToRead(long rows) {
    return READ_TIMEOUT.plus(PER_ROW.multipliedBy(rows));
  }

  @Override
  public boolean isShared() {
    return true;
  }

  private final class TableBackend implements StoreBackend {

    private final Duration limit;
    private final AtomicBoolean stale = new AtomicBoolean();
    private final RollbackDetector timeline = new RollbackDetector(table, () -> stale.set(true));
    private final RowWriter writer = new RowWriter(table, timeline);

    /** Separate, so that checks which hang do not count against the writes. */
    private final TransactionRunner checks =
        new TransactionRunner(dataSource, EntryTable.DEFINITION);

    private volatile boolean unreachable;

    /** The entries read at startup, which need not be written while the node restores them. */
    private volatile Map<String, byte[]> known;

    TableBackend(Map<String, byte[]> known, Duration limit) {
      this.known = known;
      this.limit = limit;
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

    void stamp(Duration timeout) throws Exception {
      checks.inAnyMode(timeout, connection -> {
        timeline.stamp(connection);
        return true;
      });
    }

    @Override
    public void checkForLoss(Store.Lookup registry) throws Exception {
      checks.inAnyMode(limit, connection -> {
        timeline.check(connection, registry);
        return true;
      });
    }

    @Override
    public boolean hasRolledBack() {
      return timeline.hasRolledBack();
    }

    @Override
    public void read(BiConsumer<String, byte[]> action) throws Exception {
      DatabaseLocation.this.read(action);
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
    public void synchronize(Entries entries, Consumer<EntryChange> missing) throws Exception {
      stamp(limit); // this node relies on the rows that it is about to see
      Map<String, byte[]> restored = known;
      known = Map.of();
      EntryBatches.forEach(entries::forEach, batch -> {
        List<Row> rows = batch.entrySet().stream()
            .filter(entry -> !Arrays.equals(restored.get(entry.getKey()), entry.getValue()))
            .map(entry -> table.row(EntryChange.write(entry.getKey(), entry.getValue())))
            .toList();
        Map<String, String> stored = rows.isEmpty()
            ? Map.of()
            : transactions.withoutSetup(limit, connection -> table.newness(connection, rows));
        rows.stream()
            .filter(row -> row.newness().compareTo(stored.getOrDefault(row.id(), "")) > 0)
            .forEach(row -> missing.accept(row.change()));
      });
    }

    @Override
    public boolean isStale() {
      return stale.getAndSet(false);
    }

    @Override
    public String toString() {
      return "table supervised_entry";
    }
  }
}
