package io.supervised.engine.jdbc.query;

import static java.util.Objects.requireNonNull;

import io.supervised.Indexed;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.index.IndexedValues;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.RowIndex;
import io.supervised.engine.jdbc.table.Sql;
import io.supervised.engine.jdbc.table.StateTerms;
import io.supervised.engine.jdbc.table.TableBackend;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.DerivedRows;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code supervised_index} of a strict database store, which has the terms of each state of an entity with indexed fields.
 *
 * <p>The row of a state names the {@linkplain IndexDefinitions fields} for which the table has its terms. A writer that knows fewer fields, or
 * none, thereby marks the row, so each query can prove that the index is complete. The table may also have outdated terms. It therefore yields
 * candidates, which the caller checks against their entry and state, or against a {@linkplain SummaryWriter summary} of these. Thread-safe.
 */
public final class IndexTable implements DerivedRows {
  private static final int CONCURRENT_QUERIES = 4;

  /** The approximate sizes of a number in a state, and of its row in this table. */
  private static final int ELEMENT_BYTES = 4;

  private static final int TERM_BYTES = 128;

  /** A query indexes so many states by itself, such as those that a node of another release has just written. */
  private static final int STATES_PER_REPAIR = 256;

  private static final int REPAIRS_PER_QUERY = 4;

  /** A snapshot has several statements, and may take so many times as long as one. */
  private static final int LIMITS_PER_SNAPSHOT = 3;

  private static final Duration REPAIR_LIMIT = Duration.ofMinutes(1);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration INDEX_LIMIT = Duration.ofHours(6);

  private final EntryTable table;
  private final TransactionRunner transactions;
  private final EntryArchive archive;
  private final Predicate<IndexedType> responsible;
  private final Duration limit;
  private final Map<String, IndexedType> types;
  private final IndexDefinitions definitions = new IndexDefinitions();
  private final IndexWriter writer;
  private final IndexSeal seal;
  private final IndexAudit audit;
  private final SummaryWriter summaries;
  private final ConditionSampler sampler = new ConditionSampler(System::nanoTime);
  private final Semaphore connections = new Semaphore(CONCURRENT_QUERIES, true);

  /** The types whose last query has met an entity without a summary, so that the next one will probably meet one too. */
  private final Set<IndexedType> metUnsummarized = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Dialect dialect; // set before the store uses this index
  private volatile boolean wanted;

  private volatile String epoch = "";

  // confined to the caller of buildIfDue
  private long nextCheck = System.nanoTime();

  // confined to the caller of installIfDue
  private final StoreBackoff retries = new StoreBackoff(StoreBackoff.INDEXING);
  private long nextInstallation = System.nanoTime();
  private boolean statesIndexed;

  /** Receives the entities that may match. A method returns whether more are wanted. */
  public interface Candidates {
    /**
     * Receives the rows of an entity, one of which may be missing.
     *
     * @param key the registry key of the entry
     * @param hasTerm whether its values have the term by which it was found. Otherwise it does not belong in this place.
     */
    boolean stored(
        String key,
        @Nullable ChildEntry entry,
        @Nullable ChildEntry state,
        Predicate<IndexedValues> hasTerm);

    /** An entity that exists and has not expired. */
    boolean summarized(String id, IndexedValues values);

    /** The present time by which entities expire, in epoch milliseconds. */
    long expiryClock();
  }

  private IndexTable(
      TableBackend backend,
      EntryArchive archive,
      Duration limit,
      List<IndexedType> types,
      Predicate<IndexedType> responsible) {
    this.table = backend.entries();
    this.transactions = backend.transactionsOn(Tables.INDEX);
    this.archive = archive;
    this.responsible = responsible;
    this.limit = limit;
    this.types = types.stream().collect(Collectors.toMap(type -> type.prefix, type -> type));
    this.writer = new IndexWriter(table, definitions, this.types, limit);
    this.seal = new IndexSeal(table);
    this.audit = new IndexAudit(table, writer, types);
    this.summaries = new SummaryWriter(table, types);
  }

  /**
   * Makes a database store create the table if it is missing, and maintain it with this node's writes. To be called before the store opens.
   *
   * @param responsible whether this node is the one that indexes the existing states of a type at present
   */
  public static void addTo(
      Store store, List<IndexedType> types, Predicate<IndexedType> responsible) {
    store.deriveWith((backend, archive, limit) -> Optional.of(types)
        .filter(any -> !types.isEmpty())
        .map(any -> new IndexTable((TableBackend) backend, archive, limit, types, responsible))
        .filter(index -> TableBackend.starting(index::attach)));
  }

  /** The index of an open store; empty if it has no types to index, or its database is not supported. */
  public static Optional<IndexTable> of(Store store) {
    return store.derivedRows().map(IndexTable.class::cast);
  }

  private boolean attach() throws Exception {
    boolean supported = transactions.withoutSetup(REPAIR_LIMIT, connection -> {
      dialect = Dialect.of(connection);
      return dialect().hasIndexTable() && prepare(connection);
    });
    table.writeTermsWith(supported ? writer : null);
    return supported;
  }

  private Dialect dialect() {
    return requireNonNull(dialect);
  }

  /** Synchronized, so that the definitions and the summaries are never older than the epoch. */
  private synchronized boolean prepare(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    Tables.INDEX.createIfMissing(connection);
    connection.rollback();
    connection.setAutoCommit(true);
    String sealed = seal.verify(connection);
    definitions.load(connection);
    for (IndexedType type : types.values()) {
      definitions.register(connection, type.signatures());
    }
    summaries.detect(connection, sealed, definitions);
    epoch = sealed;
    return true;
  }

  /** Estimates the bytes of the terms of a change, without decoding it. Only a collection has many. */
  @Override
  public int bytesOf(EntryChange change) {
    IndexedType type = RegistryKey.isState(change.key()) ? writer.typeOf(change.key()) : null;
    return type != null && type.schema.fields().stream().anyMatch(IndexedField::collection)
        ? Math.min(change.entry().length, Indexed.MAX_ELEMENTS * ELEMENT_BYTES)
            * (TERM_BYTES / ELEMENT_BYTES)
        : 0;
  }

  /** Whether the table serves the queries of a type. Until the archive is indexed, the data grid has every entity. Never blocks. */
  public boolean covers(String prefix) {
    return types.containsKey(prefix) && archive.isIndexed();
  }

  /**
   * Visits candidates in the order of a selection, from the start of its window, until no more are wanted. Blocks.
   *
   * <p>A page in the order of a field is read from one snapshot, so that no entity changes its place meanwhile. Most pages take one statement, and
   * only the others begin again in a transaction.
   *
   * @param attempts supplies the receiver for each attempt
   * @return that of the last attempt
   * @throws StateUnavailableException if the database fails, or an index is incomplete
   */
  public <C extends Candidates> C select(Selection selection, Supplier<C> attempts) {
    IndexedType type = requireNonNull(types.get(selection.prefix()));
    IndexSql builder = new IndexSql(type, selection, dialect());
    int selective = sampler.mostSelective(
        builder.samples(), samples -> query(limit, connection -> count(connection, samples)));
    boolean ordered = selection.order().field() != Selection.BY_ID;
    boolean snapshot = ordered && selection.window().limit() > IndexPass.MAX_CANDIDATES;
    boolean expectsSummaries = !metUnsummarized.contains(type);
    for (int corrections = 0; corrections <= REPAIRS_PER_QUERY; ) {
      awaitAudit(type);
      C candidates = attempts.get();
      IndexPass pass =
          new IndexPass(table, type, dialect(), selection, selective, expectsSummaries, candidates);
      while (!pass.isFinished()) {
        read(type, builder.fields(), pass, snapshot);
        if (ordered) {
          break;
        }
      }
      if (!pass.isFinished()) {
        boolean missedSummary =
            expectsSummaries && pass.hasMetUnsummarized() && summaries.formatOf(type) != null;
        snapshot = !missedSummary;
        expectsSummaries &= !missedSummary;
      } else if (corrects(type, builder.driver(), pass.suspects())) {
        corrections++;
      } else {
        var _ =
            pass.hasMetUnsummarized() ? metUnsummarized.add(type) : metUnsummarized.remove(type);
        archive.loss().ifPresent(loss -> {
          throw new StateUnavailableException(loss);
        });
        return candidates;
      }
    }
    throw QueryLog.LOG.indexUnchecked(type.prefix);
  }

  /** Reads the next slice, or all in a snapshot, after indexing the states that lack some fields. */
  private void read(IndexedType type, Set<Integer> fields, IndexPass pass, boolean snapshot) {
    TransactionRunner.Work<Boolean> step = connection -> snapshot
        ? pass.rest(connection, incomplete(type, fields), summaries.formatOf(type), limit)
        : pass.next(connection, incomplete(type, fields), summaries.formatOf(type));
    for (int repairs = 0;
        !query(snapshot ? limit.multipliedBy(LIMITS_PER_SNAPSHOT) : limit, step);
        repairs++) {
      if (repairs == REPAIRS_PER_QUERY
          || !query(REPAIR_LIMIT, connection -> repair(connection, type, fields))) {
        wanted = true;
        throw query(REPAIR_LIMIT, connection -> progress(connection, type, fields));
      }
    }
  }

  /** A computed field keeps the terms of other releases, so these are no reason for doubt. */
  private boolean corrects(IndexedType type, int field, List<Sql> suspects) {
    return !suspects.isEmpty()
        && definitions.origins(type, Set.of(field)).isEmpty()
        && query(REPAIR_LIMIT, connection -> audit.checkFound(connection, suspects));
  }

  private void awaitAudit(IndexedType type) {
    for (long begun = System.nanoTime(); !audit.isSatisfied(); ) {
      if (System.nanoTime() - begun > limit.toNanos()) {
        throw QueryLog.LOG.indexUnchecked(type.prefix);
      }
      var _ = query(REPAIR_LIMIT, connection -> prepare(connection) && audit.step(connection));
    }
  }

  /** The condition that a state lacks the terms of some fields, or that a table has been emptied or restored. */
  private Sql incomplete(IndexedType type, Set<Integer> fields) {
    List<Sql> faults = new ArrayList<>(List.of(seal.isBroken(epoch)));
    stale("1", type, fields, 1).forEach(states -> faults.add(states.within("(", ") IS NOT NULL")));
    faults.add(Sql.of(
        "(SELECT 1 FROM supervised_index WHERE state_id = ? ORDER BY term"
            + dialect().limit(1) + ") IS NULL",
        definitions.idOf(type.signatures())));
    return Sql.join(" OR ", faults);
  }

  private static List<Long> count(Connection connection, List<Sql> queries) throws SQLException {
    Sql sql = Sql.join(", ", queries.stream().map(Sql::count).toList());
    List<Long> counts = new ArrayList<>();
    Statements.query(connection, "SELECT " + sql.text(), sql.values(), row -> {
      while (counts.size() < queries.size()) {
        counts.add(row.getLong(counts.size() + 1));
      }
    });
    return counts;
  }

  /** Queries for the states that no release with queries has written, and for those of a type whose definition is none of the sufficient ones. */
  private List<Sql> stale(String column, IndexedType type, Set<Integer> fields, int most) {
    String order = " ORDER BY cluster_name, status, " + StateTerms.TYPE + ", "
        + StateTerms.DEFINITION + dialect().limit(most);
    List<Sql> queries = new ArrayList<>(List.of(states(column, " IS NULL" + order)));
    String gap =
        " = ? AND " + StateTerms.DEFINITION + " > ? AND " + StateTerms.DEFINITION + " < ?" + order;
    String lower = "";
    List<String> bounds = new ArrayList<>(definitions.covering(type, fields));
    bounds.add("g"); // above all hexadecimal digits
    for (String upper : bounds) {
      queries.add(states(column, gap, type.hash, lower, upper));
      lower = upper;
    }
    return queries;
  }

  private Sql states(String column, String condition, Object... values) {
    return Sql.concat(
        Sql.of(
            "SELECT " + column + " FROM supervised_entry WHERE cluster_name = ? AND status = "
                + RowIndex.DEPENDENT,
            table.origin().cluster()),
        Sql.of(" AND " + StateTerms.TYPE + condition, values));
  }

  /** Indexes the next states that lack some fields, and returns whether these were the last. */
  private boolean repair(Connection connection, IndexedType type, Set<Integer> fields)
      throws SQLException {
    prepare(connection);
    List<String> ids = new ArrayList<>();
    for (Sql sql : stale("id", type, fields, STATES_PER_REPAIR + 1)) {
      Statements.query(connection, sql.text(), sql.values(), row -> ids.add(row.getString(1)));
    }
    StateUnavailableException unreadable = writer.repair(connection, ids).get(type.prefix);
    if (unreadable != null) {
      throw unreadable;
    }
    return ids.size() <= STATES_PER_REPAIR;
  }

  private StateUnavailableException progress(
      Connection connection, IndexedType type, Set<Integer> fields) throws SQLException {
    List<Sql> queries = new ArrayList<>(List.of(states("id", " = ?", type.hash)));
    queries.addAll(stale("id", type, fields, Integer.MAX_VALUE));
    List<Long> counts = count(connection, queries);
    long total = counts.get(0) + counts.get(1);
    return QueryLog.LOG.indexIncomplete(
        type.prefix, total - counts.stream().skip(1).mapToLong(Long::longValue).sum(), total);
  }

  /** Indexes existing states for a while, of the types for which this node is responsible, or of all if a query has failed for them. Blocks. */
  @Override
  public void buildIfDue() {
    if (!archive.isIndexed() || System.nanoTime() - nextCheck < 0) {
      return;
    }
    nextCheck = System.nanoTime() + CHECK_INTERVAL.toNanos();
    try {
      run(REPAIR_LIMIT, this::prepare); // a table may have been emptied or restored
      if (writer.takeDueSeal()) {
        run(limit, connection -> {
          seal.renew(connection);
          return true;
        });
      }
      List<IndexedType> own = types.values().stream().filter(responsible).toList();
      if (wanted || !own.isEmpty()) {
        wanted = !untilNextCheck(
            wanted ? types.values() : own,
            type -> connection -> !repair(connection, type, type.fields));
      }
      if (!wanted) {
        var _ = untilNextCheck(own, type -> connection -> summaries.writeNext(connection, type));
      }
      for (boolean due = !own.isEmpty() || !audit.isSatisfied(); due; ) {
        run(REPAIR_LIMIT, connection -> audit(connection, own));
        due = !audit.isSatisfied() && System.nanoTime() - nextCheck < 0;
      }
    } catch (Exception failed) { // the queries report it
      QueryLog.LOG.debug("index table not maintained", failed);
    }
  }

  private boolean audit(Connection connection, List<IndexedType> own) throws SQLException {
    boolean completedRound = audit.step(connection);
    for (IndexedType type : completedRound ? own : List.<IndexedType>of()) {
      definitions.prune(connection, table, type);
    }
    return completedRound;
  }

  /**
   * Adds to the schema what makes queries fast, if this node is responsible for a type. Blocks as long as any older transaction lasts, such as a
   * dump, and therefore needs another thread than {@link #buildIfDue}.
   */
  @Override
  public void installIfDue() {
    if (!archive.isIndexed() || System.nanoTime() - nextInstallation < 0) {
      return;
    }
    nextInstallation = System.nanoTime() + CHECK_INTERVAL.toNanos();
    try {
      if (dialect().hasSummaries() && types.values().stream().anyMatch(responsible)) {
        boolean installed = run(INDEX_LIMIT, connection -> {
          indexStates(connection);
          return !wanted && summaries.install(connection);
        });
        if (installed) {
          run(REPAIR_LIMIT, this::prepare);
        }
      }
    } catch (Exception failed) { // queries are only slower
      QueryLog.LOG.debug("schema of the index table not completed", failed);
    }
  }

  /** Repeats a step for each of some types while it returns true. Returns false if the time has run out. */
  private boolean untilNextCheck(
      Collection<IndexedType> some, Function<IndexedType, TransactionRunner.Work<Boolean>> step) {
    for (IndexedType type : some) {
      try {
        while (run(REPAIR_LIMIT, step.apply(type))) {
          if (System.nanoTime() - nextCheck > 0) {
            return false;
          }
        }
      } catch (Exception failed) { // must not hold up the other types
        QueryLog.LOG.debugf(failed, "entities '%s' not indexed", type.prefix);
      }
    }
    return true;
  }

  /** Queries are right without this index, so a failure is only logged, once, and retried. */
  private void indexStates(Connection connection) {
    try {
      if (!statesIndexed && retries.nanosUntilDue() <= 0) {
        dialect().indexStates(connection);
        statesIndexed = true;
      }
    } catch (SQLException failed) {
      if (retries.failures() == 0) {
        QueryLog.LOG.statesNotIndexed(FailureText.of(failed));
      }
      retries.failed();
    }
  }

  private <V> V run(Duration timeout, TransactionRunner.Work<V> work) throws Exception {
    return transactions.autoCommitting(timeout, work);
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
