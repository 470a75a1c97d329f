package io.supervised.engine.jdbc.table;

import static io.supervised.engine.jdbc.table.RowIndex.PASSIVATED;
import static io.supervised.engine.jdbc.table.RowIndex.RESIDENT;

import io.supervised.SupervisedException;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailureText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Queries the table through the columns of {@link RowIndex}. A status is a literal, so that PostgreSQL uses its partial indexes.
 *
 * <p>The short queries on which children depend share one connection, and counts and listings another, so that these can delay neither an activation
 * nor a write. Thread-safe.
 */
final class TableArchive implements EntryArchive {

  private static final String OF_PASSIVATED =
      " FROM supervised_entry WHERE cluster_name = ? AND status = " + PASSIVATED;
  private static final int DUE_PAGE = 128;

  /** Most callers stop at the first child. */
  private static final int FIRST_DUE_PAGE = 2;

  private static final int STATES_PER_QUERY = 64;

  /** A pool may hand out a few broken connections. */
  private static final int ATTEMPTS = 3;

  /** How many times the limit of one query a caller waits in all. */
  private static final int PATIENCE = 3;

  private final EntryTable table;
  private final TransactionRunner transactions;

  /** For the {@link #lookups}. */
  private final TransactionRunner shortReads;

  private final Duration limit;
  private final RollbackDetector timeline;
  private final TableMigration migration;
  private final Function<EntryChange, CompletionStage<Void>> writer;
  private final BiConsumer<String, byte @Nullable []> lookedUp;
  private final QueryLane lookups;
  private final QueryLane listings;

  /** Separate, because a replacement may wait for a locked row. */
  private final QueryLane claims;

  private final BlockingQueue<Insertion> insertions = new LinkedBlockingQueue<>();

  private record Insertion(EntryChange change, CompletableFuture<Boolean> stored) {}

  TableArchive(
      String node,
      EntryTable table,
      TransactionRunner transactions,
      TransactionRunner shortReads,
      Duration limit,
      RollbackDetector timeline,
      TableMigration migration,
      Function<EntryChange, CompletionStage<Void>> writer,
      BiConsumer<String, byte @Nullable []> lookedUp) {
    this.lookedUp = lookedUp;
    this.table = table;
    this.transactions = transactions;
    this.shortReads = shortReads;
    this.limit = limit;
    this.timeline = timeline;
    this.migration = migration;
    this.writer = writer;
    this.lookups =
        new QueryLane("supervised-" + node + "-store-lookups", limit.multipliedBy(PATIENCE));
    this.claims =
        new QueryLane("supervised-" + node + "-store-claims", limit.multipliedBy(PATIENCE));
    this.listings =
        new QueryLane("supervised-" + node + "-store-listings", limit.multipliedBy(PATIENCE));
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
    // states have no round either, so a planner may expect a quarter of all rows to match
    String placed = " AND status = " + PASSIVATED + " AND round_no IS NULL"
        + Dialect.of(connection).preferIndexBy(connection, "round_no");
    table.read(connection, " AND status = " + RESIDENT, entries);
    table.read(connection, placed, entries);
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
  public Optional<String> loss() {
    return timeline.losses().problem().map(Problem::message);
  }

  @Override
  public Map<String, byte[]> read(Collection<String> keys) {
    Map<String, String> keysById = new HashMap<>();
    keys.forEach(key -> keysById.put(table.id(key), key));
    Map<String, byte[]> rows = query(
        lookups,
        connection ->
            table.decode(timeline.losses().read(connection, keysById.keySet()).contents()));
    keysById.forEach((id, key) -> lookedUp.accept(id, rows.get(key)));
    return rows;
  }

  /** The lookups of no keys check that the database has lost no rows. */
  @Override
  public void forEach(LongConsumer count, BiConsumer<String, byte[]> action) {
    read(List.of());
    try {
      long rows = transactions.scanning(
          TableBackend.READ_TIMEOUT, connection -> table.count(connection, ""));
      count.accept(rows);
      transactions.scanning(
          TableBackend.READ_TIMEOUT.plus(TableBackend.PER_ROW.multipliedBy(rows)), connection -> {
            table.read(connection, "", action);
            return true;
          });
    } catch (SupervisedException ofTheAction) {
      throw ofTheAction;
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw StoreLog.LOG.notQueried(FailureText.of(failed));
    }
    read(List.of());
  }

  @Override
  public void onLookupThread(Runnable task) {
    lookups.execute(task);
  }

  @Override
  public CompletionStage<Boolean> insert(String key, byte[] entry) {
    Insertion insertion = new Insertion(EntryChange.write(key, entry), new CompletableFuture<>());
    return writer.apply(insertion.change()).thenCompose(ended -> {
      insertions.add(insertion);
      lookups.execute(this::protectInsertions);
      return insertion.stored();
    });
  }

  /** All rows that were written since the last run share one raise of the floor. */
  private void protectInsertions() {
    List<Insertion> waiting = new ArrayList<>();
    insertions.drainTo(waiting);
    Set<String> stored = new HashSet<>();
    try {
      if (!waiting.isEmpty()) {
        List<Row> rows = waiting.stream().map(each -> table.row(each.change())).toList();
        stored.addAll(query(
            lookups,
            connection -> timeline.protect(connection, Duration.ZERO)
                ? storedOf(connection, rows)
                : Set.<String>of()));
      }
    } catch (IllegalStateException unavailable) {
      StoreLog.LOG.debugf(unavailable, "%d rows are not confirmed", waiting.size());
    } finally {
      waiting.forEach(
          each -> each.stored().complete(stored.contains(each.change().key())));
    }
  }

  @Override
  public Map<String, byte[]> replace(
      Collection<String> keys, UnaryOperator<Map<String, byte[]>> replacements) {
    List<String> ids = keys.stream().map(table::id).toList();
    return query(claims, connection -> {
      Map<String, byte[]> rows =
          new HashMap<>(table.decode(timeline.losses().read(connection, ids).contents()));
      // A row from before a loss must not get a new version. The query reports the loss.
      Map<String, byte[]> next = loss().isPresent() ? Map.of() : replacements.apply(rows);
      Map<String, String> expected = new HashMap<>();
      rows.forEach((key, entry) -> expected.put(table.id(key), EntryCodec.newness(entry)));
      List<Row> changes = next.entrySet().stream()
          .map(entry -> table.row(EntryChange.write(entry.getKey(), entry.getValue())))
          .map(row -> table.terms().map(terms -> terms.attach(row, null)).orElse(row))
          .sorted(Comparator.comparing(Row::id)) // all nodes lock rows in the same order
          .toList();
      if (!RowStatements.own(table, connection).apply(changes, expected)) {
        throw new SQLException("another node has changed a row since it was read");
      }
      rows.putAll(next);
      keys.forEach(key -> lookedUp.accept(table.id(key), rows.get(key)));
      return rows;
    });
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
    return query(lookups, connection -> {
      if (rows.isEmpty() || !timeline.protect(connection, age)) {
        return Set.of();
      }
      List<String> ids = rows.stream().map(Row::id).toList();
      if (isIndexed()) { // a write that raced with the migration may lack the columns
        migration.reindex(connection, ids);
      }
      return storedOf(connection, rows);
    });
  }

  /** The keys whose stored rows are at least as new. */
  private Set<String> storedOf(Connection connection, List<Row> rows) throws SQLException {
    Map<String, String> stored = table.newness(connection, rows);
    return rows.stream()
        .filter(row -> stored.getOrDefault(row.id(), "").compareTo(row.newness()) >= 0)
        .map(row -> row.change().key())
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, byte[]> entries(int segment, Collection<String> beans) {
    return query(listings, connection -> {
      Map<String, byte[]> entries = new HashMap<>();
      String status = " AND segment_no = " + segment + " AND status = ";
      // in the order of an activation
      table.read(connection, status + PASSIVATED + RowIndex.ofBeans(beans), entries::put);
      table.read(connection, status + RESIDENT, entries::put);
      entries.keySet().removeIf(RegistryKey::isState);
      return entries;
    });
  }

  @Override
  public List<Map<String, byte[]>> entriesFrom(
      int first, Collection<String> beans, String prefix, int children) {
    String selected = RowIndex.ofBeans(beans) + (prefix.isEmpty() ? "" : RowIndex.ofType(prefix));
    // an entry without a bean, such as a tombstone, may supersede a copy in the data grid
    String wanted =
        " AND status IN (" + RESIDENT + ", " + PASSIVATED + ") AND indexed_newness IS NOT NULL"
            + (selected.isEmpty() ? "" : " AND (bean_hash IS NULL OR (1 = 1" + selected + "))");
    return query(listings, connection -> {
      int last = children == 0 ? first : lastSegmentOf(connection, first, selected, children);
      List<Map<String, byte[]>> segments = new ArrayList<>();
      for (int segment = first; segment <= last; segment++) {
        segments.add(new HashMap<>());
      }
      table.read(
          connection,
          wanted + " AND segment_no BETWEEN " + first + " AND " + last,
          (key, entry) -> segments.get(table.segmentOf(key) - first).put(key, entry));
      return segments;
    });
  }

  /** The segment up to which a number of children reach. Each status has a subquery, so that an index supplies its order. */
  private int lastSegmentOf(Connection connection, int first, String selected, int children)
      throws SQLException {
    String ofStatus =
        "SELECT segment_no FROM (SELECT segment_no FROM supervised_entry WHERE cluster_name = ?"
            + " AND status = %1$s AND indexed_newness IS NOT NULL AND segment_no >= " + first
            + selected + " ORDER BY segment_no"
            + Dialect.of(connection).limit(children) + ") s%1$s";
    String sql = ofStatus.formatted(RESIDENT) + " UNION ALL " + ofStatus.formatted(PASSIVATED);
    String cluster = table.origin().cluster();
    List<Integer> segments =
        Statements.list(connection, sql, row -> row.getInt(1), cluster, cluster);
    Collections.sort(segments);
    return segments.size() < children ? table.origin().segments() - 1 : segments.get(children - 1);
  }

  private record Due(long millis, Map.Entry<String, byte[]> entry) {}

  /** The children of some due times, and whether later ones may exist. */
  private record DuePage(List<Due> children, OptionalLong next) {}

  /** Pages by the due time alone, because a database may sort text by other rules than it compares it. */
  @Override
  public void forEachDue(int segment, long fromMillis, BiPredicate<String, byte[]> more) {
    DuePage page = dueFrom(segment, fromMillis, FIRST_DUE_PAGE);
    while (page.children().stream()
            .allMatch(due -> more.test(due.entry().getKey(), due.entry().getValue()))
        && page.next().isPresent()) {
      page = dueFrom(segment, page.next().getAsLong(), DUE_PAGE);
    }
  }

  private DuePage dueFrom(int segment, long millis, int size) {
    return query(lookups, connection -> {
      List<Due> page = due(
          connection, segment, ">= ? ORDER BY due_at" + Dialect.of(connection).limit(size), millis);
      if (page.size() < size) {
        return new DuePage(page, OptionalLong.empty());
      }
      long last = page.get(size - 1).millis();
      page.removeIf(due -> due.millis() == last);
      page.addAll(due(connection, segment, "= ?", last));
      return new DuePage(page, OptionalLong.of(last + 1));
    });
  }

  private List<Due> due(Connection connection, int segment, String condition, long millis)
      throws SQLException {
    List<Due> found = new ArrayList<>();
    Statements.query(
        connection,
        "SELECT due_at, id, content" + OF_PASSIVATED + " AND segment_no = ? AND due_at "
            + condition,
        List.<Object>of(table.origin().cluster(), segment, millis),
        row -> found.add(new Due(row.getLong(1), table.decode(row.getString(2), row.getBytes(3)))));
    return found;
  }

  @Override
  public long countPassivated(String supervisorPrefix) {
    return count(" AND status = " + PASSIVATED + RowIndex.ofSupervisor(supervisorPrefix));
  }

  @Override
  public long countEntities(Collection<String> beans, String prefix, Set<String> except) {
    // an id is hexadecimal, and therefore safe as a literal
    String ids = except.stream().map(table::id).collect(Collectors.joining("', '"));
    return count(" AND status IN (" + RESIDENT + ", " + PASSIVATED + ")" + RowIndex.ofBeans(beans)
        + RowIndex.ofType(prefix) + (except.isEmpty() ? "" : " AND id NOT IN ('" + ids + "')"));
  }

  @Override
  public Map<String, byte[]> dueEntities(
      Collection<String> beans, String prefix, long millis, int limit) {
    String due = " AND status = " + PASSIVATED + RowIndex.ofBeans(beans) + RowIndex.ofType(prefix)
        + " AND due_at <= " + millis + " ORDER BY due_at";
    return query(listings, connection -> {
      Map<String, byte[]> entries = new HashMap<>();
      table.read(connection, due + Dialect.of(connection).limit(limit), entries::put);
      return entries;
    });
  }

  private long count(String condition) {
    return unlessLost(listings.count(
        condition, retrying(transactions, connection -> table.count(connection, condition))));
  }

  /** The index has only the hash of a bean, so one entry of each group supplies the name. */
  @Override
  public Map<String, Long> countPassivatedByBean() {
    return query(listings, connection -> {
      Map<String, Long> byHash = new HashMap<>();
      Statements.query(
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

  private <V> V query(QueryLane lane, TransactionRunner.Work<V> work) {
    return unlessLost(lane.call(retrying(lane == lookups ? shortReads : transactions, work)));
  }

  private <V> Callable<V> retrying(TransactionRunner runner, TransactionRunner.Work<V> work) {
    return () -> {
      for (int attempt = 1; ; attempt++) {
        try {
          return runner.autoCommitting(limit, work);
        } catch (SQLException failed) {
          if (attempt == ATTEMPTS || failed instanceof SQLTimeoutException) {
            throw failed;
          }
        }
      }
    };
  }

  private <V> V unlessLost(V result) {
    loss().ifPresent(message -> {
      throw new IllegalStateException(message);
    });
    return result;
  }
}
