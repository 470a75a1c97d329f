package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreLocation;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.DatabaseKind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On real servers with default settings, no lock of a frozen node stops the others, and a lagging copy is repaired. */
@Tag("proves:store")
@Tag("processes")
class DatabaseLocksTest {

  private static final String LOCK_ALL = "UPDATE supervised_entry SET newness = newness";

  private final LogCapture log = new LogCapture();
  private DataSource source;

  @AfterEach
  void close() {
    log.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void no_write_is_lost_to_locks_or_lost_commits(DatabaseKind kind) throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind)) {
      source = server.source();
      noLockOutlivesAStatement();
      lockedRowsDoNotFailOtherRows();
      aClaimEndsTheTransactionOfAFrozenOwner();
      anIdleTransactionEnds();
      aBorrowedSessionIsUnchanged(kind);
      aLaggingCopyIsRepaired();
    }
  }

  /** A prepared transaction keeps its locks after its session has ended. */
  @Test
  void a_transaction_in_doubt_delays_the_indexing_but_no_write() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.MARIADB);
        Connection own = server.source().getConnection()) {
      source = server.source();
      new ReleasedTable(source).write(Map.ofEntries(entry("a", 1), entry("b", 1), entry("c", 1)));
      EntryIndexes.addColumns(own);
      EntryTable table = new EntryTable(new Origin("shop", 64));
      table.indexBy(key -> 0);
      table.detectColumns(own);
      List<String> ids = Stream.of("a", "b", "c").map(table::id).sorted().toList();
      TableMigration migration = new TableMigration(
          table, new TransactionRunner(() -> source, EntryTable.DEFINITION), Duration.ZERO);
      try (Connection crashed = source.getConnection()) {
        execute(crashed, "XA START 'doubt'");
        execute(crashed, "UPDATE supervised_entry SET due_at = 1 WHERE id = '" + ids.get(2) + "'");
        execute(crashed, "XA END 'doubt'");
        execute(crashed, "XA PREPARE 'doubt'");
      }
      execute(own, "SET SESSION innodb_lock_wait_timeout = 100000");
      own.setNetworkTimeout(Runnable::run, (int) SOON.toMillis());

      // All writes queue behind this statement while it waits.
      assertThatThrownBy(() -> EntryIndexes.create(own))
          .isInstanceOfSatisfying(
              SQLException.class,
              failure ->
                  assertThat(failure.getErrorCode()).as("lock wait timeout").isEqualTo(1205));
      migration.runIfDue(() -> true);
      assertThat(migration.isComplete()).isFalse();
      assertThat(table.stale(own, ids)).containsOnlyKeys(ids.get(2));

      execute(own, "XA ROLLBACK 'doubt'");
      migration.runIfDue(() -> true);
      assertThat(migration.isComplete()).isTrue();
      assertThat(table.stale(own, ids)).isEmpty();
    }
  }

  /** After each statement of the writer, another session locks all rows; it would wait for ever for a transaction. */
  private void noLockOutlivesAStatement() throws Exception {
    List<String> calls = new ArrayList<>();
    DataSource watched = Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
      Object result = real.proceed();
      if (!calls.isEmpty() && operation.getName().matches("execute.*|commit")) {
        calls.add(operation.getName());
        try (Connection other = source.getConnection()) {
          execute(other, LOCK_ALL);
        }
      }
      return result;
    });
    StoreBackend table = open(watched, "statements").backend();
    calls.add("armed");
    table.write(changes(1, "a", "b", "c"));
    calls.subList(1, calls.size()).clear();
    table.write(changes(2, "a", "b", "c"));
    assertThat(calls.subList(1, calls.size())).singleElement().asString().startsWith("execute");
    List<EntryChange> mixed = new ArrayList<>(changes(3, "a", "d"));
    mixed.add(new EntryChange("b", TestFrames.running(2), true));
    mixed.add(new EntryChange("c", TestFrames.running(1), true));
    table.write(mixed);
    table.checkForLoss(key -> null);
    assertThat(table.hasRolledBack()).isFalse();
    assertThat(open(source, "statements").entries())
        .containsOnly(entry("a", 3), entry("c", 2), entry("d", 3));
  }

  private void lockedRowsDoNotFailOtherRows() throws Exception {
    Map<String, byte[]> memory = new ConcurrentHashMap<>();
    IntStream.range(0, 40).forEach(number -> memory.put("k" + number, TestFrames.running(1)));
    Store store = start("locks", memory);
    AtomicInteger stored = new AtomicInteger();
    AtomicInteger overdue = new AtomicInteger();
    try (Connection frozen = source.getConnection()) {
      TransactionalRows locking = rows(enlisted(frozen), "locks");
      for (int number = 0; number < 40; number += 2) {
        locking.updateInTransaction("k" + number, TestFrames.running(2));
      }
      for (int number = 0; number < 40; number++) {
        Runnable late = number % 2 == 0 ? () -> {} : overdue::incrementAndGet;
        store.storage().confirm("k" + number, TestFrames.running(3), stored::incrementAndGet, late);
      }
      await()
          .atMost(SOON)
          .until(() -> stored.get() == 20 && !log.with("SUPV01003").isEmpty());
      assertThat(overdue).hasValue(0);
      assertThat(log.with("SUPV00424")).isEmpty();
      frozen.rollback();
      await().atMost(SOON).until(() -> stored.get() == 40 && store.problems().isEmpty());
    } finally {
      store.close();
    }
  }

  private void aClaimEndsTheTransactionOfAFrozenOwner() throws Exception {
    TransactionalRows successor = rows(source, "claims");
    successor.replace("order", null, TestFrames.running(1));
    try (Connection frozen = source.getConnection()) {
      rows(enlisted(frozen), "claims").updateInTransaction("order", TestFrames.running(2));
      assertThat(successor.replace("order", TestFrames.running(1), TestFrames.running(3)))
          .isTrue();
      assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
    }
    assertThat(successor.read("order")).isEqualTo(TestFrames.running(3));
    assertThat(log.with("SUPV04602")).isNotEmpty();
  }

  /** The work neither continues nor is aborted, as in a frozen process. */
  private void anIdleTransactionEnds() throws Exception {
    CompletableFuture<Void> locked = new CompletableFuture<>();
    CompletableFuture<Void> thawed = new CompletableFuture<>();
    DataSource frozen = Intercepted.of(
        DataSource.class,
        source,
        (operation, arguments, real) ->
            operation.getName().matches("abort|cancel") ? null : real.proceed());
    assertThatThrownBy(() -> new TransactionRunner(() -> frozen, EntryTable.DEFINITION)
            .within(Duration.ofSeconds(2), connection -> {
              connection.commit(); // the limit also holds for later transactions
              execute(connection, LOCK_ALL);
              locked.complete(null);
              return thawed.join();
            }))
        .isInstanceOf(SQLException.class);
    try {
      assertThat(locked).succeedsWithin(SOON);
      new TransactionRunner(() -> source, EntryTable.DEFINITION)
          .withoutSetup(SOON, connection -> execute(connection, LOCK_ALL));
    } finally {
      thawed.complete(null);
    }
  }

  /** The pool has auto-commit off, and has just run its validation query. */
  private void aBorrowedSessionIsUnchanged(DatabaseKind kind) throws Exception {
    String settings = kind == DatabaseKind.POSTGRESQL
        ? "SELECT string_agg(name || setting, ',') FROM pg_settings WHERE name ~ 'timeout|isolation'"
        : "SELECT CONCAT(@@idle_transaction_timeout, @@innodb_lock_wait_timeout, @@tx_isolation)";
    try (Connection pooled = source.getConnection()) {
      pooled.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      DataSource pool = enlisted(pooled);
      String before = query(pooled, settings);
      open(pool, "pooled").backend().write(changes(1, "a"));
      assertThat(query(pooled, settings)).isEqualTo(before);
      assertThat(pooled.getAutoCommit()).isFalse();
    }
  }

  private void aLaggingCopyIsRepaired() throws Exception {
    Map<String, byte[]> memory = new ConcurrentHashMap<>(Map.of("cart", TestFrames.running(1)));
    Store store = start("lagging", memory);
    try {
      TableCopy copy = new TableCopy(source);
      memory.put("cart", TestFrames.running(2));
      assertThat(store.write("cart", TestFrames.running(2))).succeedsWithin(SOON);
      copy.promote();
      await().atMost(SOON).until(() -> !log.with("SUPV04601:").isEmpty());
      assertThat(store.problems()).extracting(Problem::kind).containsExactly("store-rolled-back");
      assertThat(open(source, "lagging").entries()).containsOnly(entry("cart", 2));
    } finally {
      store.close();
    }
  }

  private Store start(String cluster, Map<String, byte[]> memory) {
    Store store = DatabaseStore.in(() -> source, cluster, 64, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, Duration.ofSeconds(5)));
    store.open("a");
    store.start(memory::forEach, memory::get);
    store.catchUp();
    return store;
  }

  private static StoreLocation.Opened open(DataSource from, String cluster) {
    return new DatabaseLocation(() -> from, new Origin(cluster, 64), true)
        .open("a", FailurePolicy.DEFAULT, new SpillFile(Path.of("unused")));
  }

  private static TransactionalRows rows(DataSource from, String cluster) {
    return DatabaseStore.in(() -> from, cluster, 64, Clock.systemUTC(), true)
        .transactionalRows()
        .orElseThrow();
  }

  private static DataSource enlisted(Connection transaction) throws SQLException {
    transaction.setAutoCommit(false);
    return Intercepted.only(transaction);
  }

  private static List<EntryChange> changes(int grant, String... keys) {
    return List.of(keys).stream()
        .map(key -> EntryChange.write(key, TestFrames.running(grant)))
        .toList();
  }

  private static Map.Entry<String, byte[]> entry(String key, int grant) {
    return Map.entry(key, TestFrames.running(grant));
  }

  private static boolean execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  private static String query(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }
}
