package io.supervised.engine.store;

import io.supervised.StartupException;
import io.supervised.engine.jdbc.Transactions;
import io.supervised.engine.store.JournalFormat.Origin;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** A database that the application has. All nodes write to one table there. */
final class Database implements Place {

  /** The first connection of a pool takes its time, and so do many rows. */
  private static final Duration TO_READ = Duration.ofMinutes(2);

  private static final Duration TO_WRITE = Duration.ofSeconds(10);

  private final Supplier<DataSource> dataSource;
  private final EntryTable table;
  private final Transactions transactions;

  Database(Supplier<DataSource> dataSource, Origin origin) {
    this.dataSource = dataSource;
    this.table = new EntryTable(origin);
    this.transactions = new Transactions(dataSource, EntryTable.DEFINITION);
  }

  Supplier<DataSource> dataSource() {
    return dataSource;
  }

  @Override
  public Opened open(String node) {
    try {
      Map<String, byte[]> entries = new HashMap<>();
      transactions.within(TO_READ, connection -> {
        table.read(connection, entries::put);
        return entries;
      });
      return new Opened(entries, new Rows(entries));
    } catch (StartupException clear) {
      throw clear;
    } catch (Exception unusable) {
      throw StoreLog.LOG.noDatabase(String.valueOf(unusable.getMessage()), unusable);
    }
  }

  @Override
  public boolean isShared() {
    return true;
  }

  private final class Rows implements Medium {

    private Map<String, byte[]> known;

    /**
     * What is written.
     *
     * @param known what was just read, and need not be written
     */
    Rows(Map<String, byte[]> known) {
      this.known = known;
    }

    @Override
    public void begin() {}

    @Override
    public void write(List<Entry<String, byte[]>> entries) throws Exception {
      List<String> removed = entries.stream()
          .filter(entry -> entry.getValue().length == 0)
          .map(Entry::getKey)
          .toList();
      List<Entry<String, byte[]>> others = entries.stream()
          .filter(entry -> entry.getValue().length > 0)
          .filter(entry -> !Arrays.equals(known.get(entry.getKey()), entry.getValue()))
          .toList();
      if (!others.isEmpty() || !removed.isEmpty()) {
        transactions.within(TO_WRITE, connection -> {
          table.write(connection, others);
          table.remove(connection, removed);
          return others;
        });
      }
    }

    @Override
    public void complete() {
      known = Map.of();
    }

    @Override
    public boolean isStale() {
      return false;
    }

    @Override
    public void end() {}

    @Override
    public String toString() {
      return "table supervised_entry";
    }
  }
}
