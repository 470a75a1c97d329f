package io.supervised.engine.registry.store;

import static io.supervised.engine.registry.store.RowIndex.PASSIVATED;
import static io.supervised.engine.registry.store.RowIndex.RESIDENT;

import io.supervised.engine.base.jdbc.Dialect;
import io.supervised.engine.base.jdbc.TransactionRunner;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.EntryTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Queries the table through the columns of {@link RowIndex}. A status is a literal, so that PostgreSQL uses its partial indexes. Thread-safe. */
final class TableArchive implements EntryArchive {

  private static final String OF_PASSIVATED =
      " FROM supervised_entry WHERE cluster_name = ? AND status = " + PASSIVATED;
  private static final int DUE_PAGE = 128;
  private static final int STATES_PER_QUERY = 64;

  private final EntryTable table;
  private final TransactionRunner transactions;
  private final Duration limit;
  private final RollbackDetector timeline;
  private final TableMigration migration;
  private final Function<EntryChange, CompletionStage<Void>> writer;

  TableArchive(
      EntryTable table,
      TransactionRunner transactions,
      Duration limit,
      RollbackDetector timeline,
      TableMigration migration,
      Function<EntryChange, CompletionStage<Void>> writer) {
    this.table = table;
    this.transactions = transactions;
    this.limit = limit;
    this.timeline = timeline;
    this.migration = migration;
    this.writer = writer;
  }

  /** Reads the rows that the data grid holds even if the archive is in use. */
  static void readResident(
      EntryTable table, Connection connection, BiConsumer<String, byte[]> action)
      throws SQLException {
    List<String> states = new ArrayList<>();
    BiConsumer<String, byte[]> entries = action.andThen((key, entry) -> {
      if (!RegistryKey.isState(key)) {
        states.add(table.id(RegistryKey.stateOf(key)));
      }
    });
    table.read(connection, " AND status = " + RESIDENT, entries);
    table.read(connection, " AND status = " + PASSIVATED + " AND round_no IS NULL", entries);
    for (int from = 0; from < states.size(); from += STATES_PER_QUERY) {
      List<String> ids = states.subList(from, Math.min(states.size(), from + STATES_PER_QUERY));
      table.decode(table.contents(connection, ids)).forEach(action);
    }
  }

  /** The last round in which one of the other children was passivated; 0 if there is none. */
  static long lastRound(EntryTable table, Connection connection) throws SQLException {
    return EntryTable.number(
        connection, "SELECT MAX(round_no)" + OF_PASSIVATED, table.origin().cluster());
  }

  @Override
  public boolean isIndexed() {
    return migration.isComplete();
  }

  @Override
  public Map<String, byte[]> read(Collection<String> keys) {
    List<String> ids = keys.stream().map(table::id).toList();
    return query(
        connection -> table.decode(timeline.losses().read(connection, ids).contents()));
  }

  @Override
  public CompletionStage<Void> remove(String key, byte[] entry) {
    return writer.apply(new EntryChange(key, entry, true));
  }

  @Override
  public Set<String> release(Map<String, byte[]> entries, Duration age) {
    List<Row> rows = entries.entrySet().stream()
        .map(entry -> table.row(EntryChange.write(entry.getKey(), entry.getValue())))
        .toList();
    return query(connection -> {
      if (rows.isEmpty() || !timeline.protect(connection, age)) {
        return Set.of();
      }
      List<String> ids = rows.stream().map(Row::id).toList();
      if (isIndexed()) { // a departed node of release 95a146de may have written them late
        migration.reindex(connection, ids);
      }
      Map<String, String> stored = table.newness(connection, rows);
      return rows.stream()
          .filter(row -> stored.getOrDefault(row.id(), "").compareTo(row.newness()) >= 0)
          .map(row -> row.change().key())
          .collect(Collectors.toSet());
    });
  }

  @Override
  public Map<String, byte[]> entries(int segment, Collection<String> beans) {
    return query(connection -> {
      Map<String, byte[]> entries = new HashMap<>();
      String status = " AND segment_no = " + segment + " AND status = ";
      // in the order of an activation
      table.read(connection, status + PASSIVATED + RowIndex.ofBeans(beans), entries::put);
      table.read(connection, status + RESIDENT, entries::put);
      entries.keySet().removeIf(RegistryKey::isState);
      return entries;
    });
  }

  private record Due(long millis, String id, Map.Entry<String, byte[]> entry) {}

  @Override
  public void forEachDue(int segment, long fromMillis, BiPredicate<String, byte[]> more) {
    List<Due> page = dueAfter(segment, fromMillis, "-");
    while (page.stream()
            .allMatch(due -> more.test(due.entry().getKey(), due.entry().getValue()))
        && page.size() == DUE_PAGE) {
      Due last = page.get(DUE_PAGE - 1);
      page = dueAfter(segment, last.millis(), last.id());
    }
  }

  private List<Due> dueAfter(int segment, long millis, String id) {
    return query(connection -> {
      List<Due> page = new ArrayList<>();
      EntryTable.query(
          connection,
          "SELECT due_at, id, content" + OF_PASSIVATED
              + " AND segment_no = ? AND due_at >= ? AND (due_at > ? OR id > ?) ORDER BY due_at, id"
              + Dialect.of(connection).limit(DUE_PAGE),
          List.<Object>of(table.origin().cluster(), segment, millis, millis, id),
          row -> page.add(new Due(
              row.getLong(1), row.getString(2), table.decode(row.getString(2), row.getBytes(3)))));
      return page;
    });
  }

  @Override
  public long countPassivated(String supervisorPrefix) {
    String condition = " AND status = " + PASSIVATED + RowIndex.ofSupervisor(supervisorPrefix);
    return query(connection -> table.count(connection, condition));
  }

  @Override
  public long countEntities(Collection<String> beans, String prefix) {
    String condition = " AND status IN (" + RESIDENT + ", " + PASSIVATED + ")"
        + RowIndex.ofBeans(beans) + RowIndex.ofType(prefix);
    return query(connection -> table.count(connection, condition));
  }

  /** The index has only the hash of a bean, so one entry of each group supplies the name. */
  @Override
  public Map<String, Long> countPassivatedByBean() {
    return query(connection -> {
      Map<String, Long> byHash = new HashMap<>();
      EntryTable.query(
          connection,
          "SELECT bean_hash, COUNT(*)" + OF_PASSIVATED
              + " AND bean_hash IS NOT NULL GROUP BY bean_hash",
          List.of(table.origin().cluster()),
          row -> byHash.put(row.getString(1), row.getLong(2)));
      Map<String, Long> byName = new HashMap<>();
      for (Map.Entry<String, Long> group : byHash.entrySet()) {
        table.read(
            connection,
            " AND status = " + PASSIVATED + " AND bean_hash = '" + group.getKey()
                + "' ORDER BY supervisor_hash, type_hash"
                + Dialect.of(connection).limit(1),
            (key, entry) -> EntryCodec.read(key, entry)
                .flatMap(ChildEntry::storedSpec)
                .ifPresent(spec -> byName.put(spec.bean(), group.getValue())));
      }
      return byName;
    });
  }

  private <V> V query(TransactionRunner.Work<V> work) {
    V result;
    try {
      result = transactions.inAnyMode(limit, connection -> {
        connection.setAutoCommit(true);
        return work.on(connection);
      });
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw StoreLog.LOG.notQueried(FailureText.of(failed));
    }
    timeline.losses().problem().ifPresent(lost -> {
      throw new IllegalStateException(lost.message());
    });
    return result;
  }
}
