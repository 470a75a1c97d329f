package io.supervised.engine.registry.store.table;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.jdbc.Dialect;
import io.supervised.engine.base.jdbc.EntryIndexes;
import io.supervised.engine.base.jdbc.Tables;
import io.supervised.engine.base.jdbc.TransactionRunner;
import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import io.supervised.engine.registry.store.table.IndexSql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code supervised_index} of a strict database store, which has the terms of each state of an entity with indexed fields.
 *
 * <p>The row of a state names the {@linkplain IndexDefinitions fields} for which the table has its terms. A writer that knows fewer fields, or
 * none, thereby marks the row, so each query can prove that the index is complete. The table may also have outdated terms. It therefore yields
 * candidates, which the caller checks against their entry and state. Thread-safe.
 */
public final class IndexTable {
  private static final int CONCURRENT_QUERIES = 4;
  private static final int MAX_CANDIDATES = 256;

  /** A query indexes so many states by itself, such as those that a node of another release has just written. */
  private static final int STATES_PER_REPAIR = 256;

  private static final int REPAIRS_PER_QUERY = 4;
  private static final Duration REPAIR_LIMIT = Duration.ofMinutes(1);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration INDEX_LIMIT = Duration.ofHours(6);

  private final EntryTable table;
  private final TransactionRunner transactions;
  private final EntryArchive archive;
  private final Duration limit;
  private final Map<String, IndexedType> types;
  private final IndexDefinitions definitions = new IndexDefinitions();
  private final IndexWriter writer;
  private final ConditionSampler sampler = new ConditionSampler(System::nanoTime);
  private final Semaphore connections = new Semaphore(CONCURRENT_QUERIES, true);
  private volatile boolean wanted;

  // confined to the caller of buildIfDue
  private final StoreBackoff retries = new StoreBackoff(Duration.ofMinutes(1));
  private long nextCheck = System.nanoTime();
  private boolean statesIndexed;

  /**
   * An entity that may match.
   *
   * @param key the registry key of its entry
   * @param orderKey the key of the ordering field by which it was found
   */
  public record Candidate(String key, ChildEntry entry, ChildEntry state, String orderKey) {}

  IndexTable(
      EntryTable table,
      TransactionRunner transactions,
      EntryArchive archive,
      Duration limit,
      List<IndexedType> types) {
    this.table = table;
    this.transactions = transactions;
    this.archive = archive;
    this.limit = limit;
    this.types = types.stream().collect(Collectors.toMap(type -> type.prefix, type -> type));
    this.writer = new IndexWriter(table, definitions, this.types);
  }

  /** Creates the table if it is missing, and makes this node's writes maintain it. Returns false if the database is not supported. */
  boolean open() throws Exception {
    boolean supported = transactions.withoutSetup(
        REPAIR_LIMIT, connection -> Dialect.of(connection).hasIndexTable() && prepare(connection));
    table.writeTermsWith(supported ? writer : null);
    return supported;
  }

  private boolean prepare(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    Tables.INDEX.createIfMissing(connection);
    connection.rollback();
    connection.setAutoCommit(true);
    definitions.load(connection);
    for (IndexedType type : types.values()) {
      definitions.register(connection, type.signatures());
    }
    return true;
  }

  /** Whether the table serves the queries of a type. Until the archive is indexed, the data grid has every entity. Never blocks. */
  public boolean covers(String prefix) {
    return types.containsKey(prefix) && archive.isIndexed();
  }

  /**
   * Visits candidates in the order of a selection, from the start of its window, until the action returns false. Blocks.
   *
   * @throws StateUnavailableException if the database fails, or an index is incomplete
   */
  public void select(Selection selection, Predicate<Candidate> more) {
    IndexedType type = requireNonNull(types.get(selection.prefix()));
    Position after = selection.window().after();
    Pass pass = new Pass(
        type,
        selection,
        more,
        after == null ? null : new Position(after.key(), IndexKeys.text(after.id())));
    int repairs = 0;
    while (!pass.finished) {
      if (query(limit, pass::next)) {
        repairs = 0;
      } else if (repairs++ == REPAIRS_PER_QUERY
          || !query(REPAIR_LIMIT, connection -> repair(connection, type, pass.fields))) {
        wanted = true;
        throw query(REPAIR_LIMIT, connection -> progress(connection, type, pass.fields));
      }
    }
    archive.loss().ifPresent(loss -> {
      throw new StateUnavailableException(loss);
    });
  }

  /** The reading of one selection. Its steps run on other threads, one at a time. */
  private final class Pass {
    final IndexedType type;
    final Selection selection;
    final Predicate<Candidate> more;
    Set<String> fields = Set.of();

    /** Has the key of the id. */
    @Nullable
    Position from;

    @Nullable
    Integer selective;

    int size;
    boolean finished;

    Pass(
        IndexedType type, Selection selection, Predicate<Candidate> more, @Nullable Position from) {
      this.type = type;
      this.selection = selection;
      this.more = more;
      this.from = from;
      int wanted = selection.window().limit();
      this.size = wanted == 0 ? MAX_CANDIDATES : Math.min(wanted + 2, MAX_CANDIDATES);
    }

    /**
     * Reads the next candidates, or returns false if the index is incomplete. One statement does both, because a node of another release may
     * remove terms at any time. It repeats the last candidate, since an entity that has moved can have several with one position.
     */
    boolean next(Connection connection) throws SQLException {
      IndexSql builder = new IndexSql(type, selection, Dialect.of(connection));
      fields = builder.fields();
      if (selective == null) {
        selective = sampler.mostSelective(builder.samples(), samples -> count(connection, samples));
      }
      List<Sql> faults = new ArrayList<>(
          stale(connection, type, fields, 1).stream().map(Sql::count).toList());
      faults.add(Sql.of(
          "(SELECT 1 - SIGN(COUNT(*)) FROM supervised_index WHERE state_id = ?)",
          definitions.idOf(type.signatures())));
      Sql sql = builder.candidates(Sql.join(" + ", faults), selective, from, size);
      AtomicInteger rows = new AtomicInteger();
      EntryTable.query(connection, sql.text(), sql.values(), row -> {
        if (row.getInt(7) == 0) {
          rows.incrementAndGet();
          finished = finished || row.getString(3) == null || !read(row);
        }
      });
      if (rows.get() > 0) {
        finished |= rows.get() < size;
        size = MAX_CANDIDATES;
      }
      return rows.get() > 0;
    }

    /** Returns whether more are wanted. */
    private boolean read(ResultSet row) throws SQLException {
      String key = IndexedType.keyOf(StateTerms.key(row.getBytes(1)));
      from = new Position(key, StateTerms.key(row.getBytes(2)));
      byte[] entry = row.getBytes(4);
      byte[] state = row.getBytes(6);
      return entry == null
          || state == null
          || offer(
              table.decode(row.getString(3), entry), table.decode(row.getString(5), state), key);
    }

    private boolean offer(
        Map.Entry<String, byte[]> entry, Map.Entry<String, byte[]> state, String key) {
      return more.test(new Candidate(
          entry.getKey(),
          EntryCodec.readOrUnreadable(entry.getKey(), entry.getValue()),
          EntryCodec.readOrUnreadable(state.getKey(), state.getValue()),
          selection.order().field() == Selection.BY_ID ? IndexKeys.NULL : key));
    }
  }

  private static List<Long> count(Connection connection, List<Sql> queries) throws SQLException {
    if (queries.isEmpty()) {
      return List.of();
    }
    Sql sql = Sql.join(", ", queries.stream().map(Sql::count).toList());
    List<Long> counts = new ArrayList<>();
    EntryTable.query(connection, "SELECT " + sql.text(), sql.values(), row -> {
      while (counts.size() < queries.size()) {
        counts.add(row.getLong(counts.size() + 1));
      }
    });
    return counts;
  }

  /** Queries for the states that no release with queries has written, and for those of a type whose definition is none of the sufficient ones. */
  private List<Sql> stale(Connection connection, IndexedType type, Set<String> fields, int most)
      throws SQLException {
    String order = " ORDER BY cluster_name, status, " + StateTerms.TYPE + ", "
        + StateTerms.DEFINITION + Dialect.of(connection).limit(most);
    List<Sql> queries = new ArrayList<>(List.of(states(" IS NULL" + order)));
    String gap = " = ? AND %1$s > ? AND %1$s < ?".formatted(StateTerms.DEFINITION) + order;
    String lower = "";
    for (String upper :
        Stream.concat(definitions.covering(fields).stream(), Stream.of("g")).toList()) {
      queries.add(states(gap, RowIndex.typeHash(type.prefix), lower, upper));
      lower = upper;
    }
    return queries;
  }

  private Sql states(String condition, Object... values) {
    return Sql.join(
        "",
        List.of(
            Sql.of(
                "SELECT id FROM supervised_entry WHERE cluster_name = ? AND status = "
                    + RowIndex.DEPENDENT,
                table.origin().cluster()),
            Sql.of(" AND " + StateTerms.TYPE + condition, values)));
  }

  /** Indexes the next states that lack some fields, and returns whether these were the last. */
  private boolean repair(Connection connection, IndexedType type, Set<String> fields)
      throws SQLException {
    prepare(connection);
    List<String> ids = new ArrayList<>();
    for (Sql sql : stale(connection, type, fields, STATES_PER_REPAIR + 1)) {
      EntryTable.query(connection, sql.text(), sql.values(), row -> ids.add(row.getString(1)));
    }
    StateUnavailableException unreadable = writer.repair(connection, ids, limit).get(type.prefix);
    if (unreadable != null) {
      throw unreadable;
    }
    return ids.size() <= STATES_PER_REPAIR;
  }

  private StateUnavailableException progress(
      Connection connection, IndexedType type, Set<String> fields) throws SQLException {
    List<Sql> queries = new ArrayList<>(List.of(states(" = ?", RowIndex.typeHash(type.prefix))));
    queries.addAll(stale(connection, type, fields, Integer.MAX_VALUE));
    List<Long> counts = count(connection, queries);
    long total = counts.get(0) + counts.get(1);
    return QueryLog.LOG.indexIncomplete(
        type.prefix, total - counts.stream().skip(1).mapToLong(Long::longValue).sum(), total);
  }

  /** Indexes existing states for a while, if this node is responsible or one of its queries has failed for them. Blocks. */
  public void buildIfDue(BooleanSupplier responsible) {
    if (!archive.isIndexed() || System.nanoTime() - nextCheck < 0) {
      return;
    }
    nextCheck = System.nanoTime() + CHECK_INTERVAL.toNanos();
    try {
      run(REPAIR_LIMIT, this::prepare); // the table may have been emptied
      if (responsible.getAsBoolean()) {
        run(INDEX_LIMIT, this::indexStates);
      }
      if (wanted || responsible.getAsBoolean()) {
        wanted = !types.values().stream().allMatch(this::buildUntilNextCheck);
      }
    } catch (Exception failed) { // the queries report it
      QueryLog.LOG.debug("index table not maintained", failed);
    }
  }

  /** Returns false if the time has run out. */
  private boolean buildUntilNextCheck(IndexedType type) {
    try {
      while (!run(REPAIR_LIMIT, connection -> repair(connection, type, type.signatures()))) {
        if (System.nanoTime() - nextCheck > 0) {
          return false;
        }
      }
    } catch (Exception failed) { // must not hold up the other types
      QueryLog.LOG.debugf(failed, "entities '%s' not indexed", type.prefix);
    }
    return true;
  }

  /** Queries are right without this index, so a failure is only logged, once, and retried. */
  private boolean indexStates(Connection connection) {
    try {
      if (!statesIndexed && retries.nanosUntilDue() <= 0) {
        EntryIndexes.createForQueries(connection);
        statesIndexed = true;
      }
    } catch (SQLException failed) {
      if (retries.failures() == 0) {
        QueryLog.LOG.statesNotIndexed(FailureText.of(failed));
      }
      retries.failed();
    }
    return statesIndexed;
  }

  private <V> V run(Duration timeout, TransactionRunner.Work<V> work) throws Exception {
    return transactions.inAnyMode(timeout, connection -> {
      connection.setAutoCommit(true);
      return work.on(connection);
    });
  }

  private <V> V query(Duration timeout, TransactionRunner.Work<V> work) {
    try {
      if (!connections.tryAcquire(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new SQLTimeoutException(
            "other queries have taken all " + CONCURRENT_QUERIES + " connections");
      }
      try {
        return run(timeout, work);
      } finally {
        connections.release();
      }
    } catch (SupervisedException explained) {
      throw explained;
    } catch (Exception failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw QueryLog.LOG.indexUnavailable(FailureText.of(failed));
    }
  }
}
