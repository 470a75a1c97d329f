package io.supervised.engine.jdbc.table;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Token;
import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.JdbcDatabase;
import io.supervised.engine.jdbc.RoleTables;
import io.supervised.engine.jdbc.ScratchTables;
import io.supervised.engine.jdbc.SpareConnection;
import io.supervised.engine.jdbc.TableDefinition;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.OutboxRows;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks what the store needs from a database, by running the store's own code on {@link ScratchTables}. For one use, by one thread. */
public final class StoreCheck {

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final FailurePolicy POLICY = new FailurePolicy(true, LIMIT, LIMIT);
  private static final UUID START = new UUID(0, 1);

  private static final StoredSpec SPEC = new StoredSpec(
      "check",
      Restart.TRANSIENT,
      new RestartLimit(1, LIMIT),
      StoredSpec.DEFAULT_STOP,
      StoredSpec.ANYWHERE,
      new byte[0]);

  /** More than one list of ids, and more than one page. */
  private static final int CHILDREN = 600;

  private static final int LARGE_BYTES = 4 << 20;

  /** The time that a second writer has to reach the locked row. If it is later, the check still passes on a sound database. */
  private static final Duration HEAD_START = Duration.ofMillis(300);

  /** {@code result} is {@code passed}, {@code failed} or {@code skipped}. */
  public record Result(String check, String result, String reason) {
    public boolean hasPassed() {
      return result.equals("passed");
    }
  }

  private interface Check {
    void run() throws Exception;
  }

  private final ScratchTables scratch;
  private final EntryTable table = new EntryTable(new Origin("check", 1));
  private final TransactionRunner transactions;
  private final TableBackend backend;
  private final List<Result> results = new ArrayList<>();

  public StoreCheck(ScratchTables scratch) {
    this.scratch = scratch;
    this.transactions = new TransactionRunner(scratch::source, EntryTable.DEFINITION);
    this.backend = new TableBackend(
        scratch::source, new SpareConnection(scratch::source), table, transactions, POLICY);
    table.indexBy(key -> 0);
  }

  /** Creates the tables, and leaves them to the caller. All other checks are skipped if that fails. */
  public List<Result> run() {
    check("Tables, keys and indexes can be created", this::tables);
    check("Batches are written, read and deleted", this::batches);
    check("An older write does not replace a newer one", this::newestWins);
    check("Only one of two concurrent writers replaces a row", this::oneWriterWins);
    check("A rollback undoes a write", this::rollback);
    check("A state of 4 MiB is read back unchanged", this::largeState);
    check("Passivated children are counted and read in pages", this::pages);
    check("The outbox shows only committed rows, in order", this::outbox);
    return results;
  }

  private void check(String name, Check check) {
    if (!results.isEmpty() && !results.get(0).hasPassed()) {
      results.add(new Result(name, "skipped", ""));
      return;
    }
    try {
      check.run();
      results.add(new Result(name, "passed", ""));
    } catch (Exception failed) {
      results.add(new Result(name, "failed", SqlErrors.describe(failed)));
    }
  }

  private void tables() throws Exception {
    for (DatabaseRole role : DatabaseRole.values()) {
      for (TableDefinition definition : RoleTables.of(role).all()) {
        scratch.create(definition);
      }
      SharedDatabase database = new JdbcDatabase(role, scratch::source, true);
      require(database.tablesWithoutKey(LIMIT).isEmpty(), "a table has no primary key");
      require(database.hasMark(database.writeMark(LIMIT), LIMIT), "a committed row is missing");
    }
    transactions.autoCommitting(LIMIT, connection -> {
      EntryIndexes.create(connection);
      table.detectColumns(connection);
      return true;
    });
  }

  private void batches() throws Exception {
    backend.write(List.of()); // as a starting node does
    backend.checkForLoss(key -> null);
    List<EntryChange> states = IntStream.range(0, CHILDREN)
        .mapToObj(number -> state((number % 2 == 0 ? "Zürich-" : "zürich-") + number / 2, 1, 10))
        .toList();
    backend.write(states);
    requireStored(states);
    backend.write(states.stream()
        .map(state -> new EntryChange(state.key(), state.entry(), true))
        .toList());
    require(!stored().containsKey(states.get(0).key()), "a deleted row remains");
  }

  private void newestWins() throws Exception {
    backend.write(List.of(state("newest", 1, 10)));
    new TableBackend(
            scratch::source, new SpareConnection(scratch::source), table, transactions, POLICY)
        .write(List.of(state("newest", 3, 10)));
    backend.write(List.of(state("newest", 2, 10)));
    requireStored(List.of(state("newest", 3, 10)));
  }

  private void oneWriterWins() throws Exception {
    Row old = table.row(state("contended", 1, 10));
    Row first = table.row(state("contended", 2, 10));
    Row second = table.row(state("contended", 3, 10));
    backend.write(List.of(old.change()));
    FutureTask<Boolean> rival = new FutureTask<>(() -> transactions.within(
        LIMIT,
        connection -> new RowStatements(table, connection).updateOne(second, old.newness())));
    boolean won = transactions.within(LIMIT, connection -> {
      boolean updated = RowStatements.of(table, connection).updateInTransaction(first);
      DaemonThreads.create(rival, "supervised-check-store").start();
      LockSupport.parkNanos(HEAD_START.toNanos());
      connection.commit();
      return updated;
    });
    require(!rival.get(), "both writers have replaced the row");
    require(won, "the first writer has not replaced the row");
    requireStored(List.of(first.change()));
  }

  private void rollback() throws Exception {
    Row row = table.row(state("undone", 1, 10));
    transactions.within(
        LIMIT, connection -> new RowStatements(table, connection).insert(List.of(row)));
    require(!stored().containsKey(row.change().key()), "a row remains after its rollback");
  }

  private void largeState() throws Exception {
    for (int version = 1; version <= 2; version++) { // an insert, then an update
      List<EntryChange> large = List.of(state("large", version, LARGE_BYTES));
      backend.write(large);
      requireStored(large);
    }
  }

  private void pages() throws Exception {
    List<EntryChange> children = IntStream.range(0, CHILDREN)
        .mapToObj(number -> change(
            "check/" + number,
            1,
            new DesiredState.Passivated(
                START, SPEC, new PendingWork(Long.MAX_VALUE - CHILDREN + number, 0, 0))))
        .toList();
    backend.write(children);
    transactions.inAnyMode(
        LIMIT, new TableMigration(table, transactions, Duration.ZERO)::indexPage);
    EntryArchive archive =
        backend.archive("check", change -> CompletableFuture.completedFuture(null));
    List<String> due = new ArrayList<>();
    archive.forEachDue(0, 0, (key, entry) -> due.add(key));
    require(
        due.equals(children.stream().map(EntryChange::key).toList()),
        "the due children are incomplete or out of order");
    require(
        archive.countPassivatedByBean().equals(Map.of("check", (long) CHILDREN)),
        "the count is wrong");
    require(
        archive.entriesFrom(0, List.of("check"), "check/", 1).get(0).keySet().containsAll(due),
        "the listing is incomplete");
    require(archive.read(due).size() == CHILDREN, "a lookup misses rows");
  }

  private void outbox() throws Exception {
    scratch.create(Tables.OUTBOX);
    OutboxTable outbox =
        new OutboxTable(scratch::source, new SpareConnection(scratch::source), "check", LIMIT);
    List<OutboxRows.Row> rows = Stream.of("2", "1")
        .map(id -> new OutboxRows.Row("a", id, START.toString(), 1, new byte[] {1}))
        .toList();
    transactions.withoutSetup(LIMIT, connection -> {
      outbox.insert(connection, rows);
      connection.rollback();
      outbox.insert(connection, rows); // fails if the rollback has left them
      connection.commit();
      return true;
    });
    require(
        outbox.read("a").rows().stream().map(OutboxRows.Row::id).toList().equals(List.of("1", "2")),
        "the rows are incomplete or out of order");
    require(outbox.listAfter(OutboxRows.START, CHILDREN).size() == 2, "the listing is incomplete");
    outbox.delete(rows);
    require(outbox.read("a").rows().isEmpty(), "a deleted row remains");
  }

  private Map<String, byte[]> stored() throws Exception {
    Map<String, byte[]> stored = new HashMap<>();
    backend.read(stored::put);
    return stored;
  }

  private void requireStored(List<EntryChange> changes) throws Exception {
    Map<String, byte[]> stored = stored();
    require(
        changes.stream()
            .allMatch(change -> Arrays.equals(change.entry(), stored.get(change.key()))),
        "a row is missing, or differs from what was written");
  }

  private static void require(boolean holds, String otherwise) throws SQLException {
    if (!holds) {
      throw new SQLException(otherwise);
    }
  }

  private static EntryChange state(String name, int version, int size) {
    byte[] bytes = new byte[size];
    new Random(version).nextBytes(bytes);
    return change(
        RegistryKey.stateOf(name),
        version,
        new DesiredState.SavedState(START, new Snapshot(1, bytes)));
  }

  private static EntryChange change(String key, int sequence, DesiredState desired) {
    Version version = new Version(new Token(1, "check", 1, 0), sequence);
    return EntryChange.write(key, EntryCodec.of(new ChildEntry(desired, version, version, null)));
  }
}
