package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.StartupException;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreLocation;
import io.supervised.engine.registry.store.journal.FileOperations;
import io.supervised.engine.registry.store.journal.JournalDirectory;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each file or JDBC operation of a seeded workload in turn. A confirmed entry must be in the store at that moment, as after kill -9, and all
 * entries must be there after a graceful stop. {@code -Dstore.seed} and {@code -Dstore.writes} vary the workload. {@code -Dstore.seeds} sets
 * the number of {@linkplain OperatorRun runs with an operator}.
 */
@Tag("proves:store")
@Tag("slow")
class StoreFaultsTest {

  private static final long SEED = Long.getLong("store.seed", 7);
  private static final int WRITES = Integer.getInteger("store.writes", 4);
  private static final int SEEDS = Integer.getInteger("store.seeds", 3);
  private static final int PARALLEL_RUNS = 16;
  private static final Origin ORIGIN = new Origin("shop", 64);
  private static final FailurePolicy POLICY = new FailurePolicy(true, Duration.ofMillis(100), SOON);

  /** JDBC methods that do no I/O. */
  private static final Pattern LOCAL = Pattern.compile(
      "[sg]et(String|Bytes|Int|Long|Null|FetchSize)|getColumn.*|addBatch|get(MetaData|DatabaseProductName|AutoCommit)");

  enum Fault {
    /** The operation fails without effect. */
    ERROR,
    /** The operation blocks until the store has reported a timeout. */
    HANG,
    /** A file write stores half of its bytes, any other operation takes effect, and then it fails. */
    SHORT_WRITE,
    /** As a short write, and all further operations fail until the store has reported it. */
    NO_SPACE
  }

  @TempDir
  private Path folder;

  @ParameterizedTest
  @EnumSource
  void a_directory_loses_nothing(Fault fault) throws Exception {
    forEachOperation(fault, run -> {
      Path directory = Files.createTempDirectory(folder, "store");
      run.execute(
          directory(directory, FileOperations.REAL),
          directory(directory, Intercepted.of(FileOperations.class, FileOperations.REAL, run)));
    });
  }

  @ParameterizedTest
  @EnumSource
  void a_database_loses_nothing(Fault fault) throws Exception {
    forEachOperation(fault, run -> {
      try (TestDatabase database = new TestDatabase()) {
        DataSource faulty = Intercepted.of(DataSource.class, database.source(), run);
        run.execute(
            new DatabaseLocation(database::source, ORIGIN, true),
            new DatabaseLocation(() -> faulty, ORIGIN, true));
      }
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"ERROR", "SHORT_WRITE"})
  void an_archive_returns_what_was_released_or_fails(Fault fault) throws Exception {
    forEachOperation(fault, run -> {
      try (TestDatabase database = new TestDatabase()) {
        new ReleasedTable(database.source()).write(Map.of("cart-0", passivated(1)));
        migrate(database.source(), database.source());
        run.archive(
            new DatabaseLocation(database::source, ORIGIN, true),
            Intercepted.of(DataSource.class, database.source(), run));
      }
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"ERROR", "SHORT_WRITE"})
  void a_migration_resumes_and_changes_no_entry(Fault fault) throws Exception {
    Map<String, byte[]> entries = Map.of("cart-0", passivated(1), "active", TestFrames.running(1));
    forEachOperation(fault, run -> {
      try (TestDatabase database = new TestDatabase()) {
        new ReleasedTable(database.source()).write(entries);
        migrate(Intercepted.of(DataSource.class, database.source(), run), database.source());
        DatabaseLocation healthy = new DatabaseLocation(database::source, ORIGIN, true);
        assertThat(Run.read(healthy)).containsOnlyKeys("active");
        assertThat(healthy
                .open("reader", FailurePolicy.DEFAULT, new SpillFile(Path.of("unused")))
                .entries())
            .containsExactlyInAnyOrderEntriesOf(entries);
      }
    });
  }

  @Test
  void no_action_of_an_operator_makes_a_child_start_with_another_state() throws Exception {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      try (OperatorRun run = new OperatorRun(seed)) {
        try {
          run.play();
        } catch (Exception | AssertionError failed) {
          throw new AssertionError("seed " + seed + ": " + run, failed);
        }
      }
    }
  }

  /** Lets one node try the migration, and then another finish it. */
  private static void migrate(DataSource first, DataSource second) throws SQLException {
    for (DataSource source : List.of(first, second)) {
      EntryTable table = new EntryTable(ORIGIN);
      table.indexBy(key -> 0);
      TableMigration migration = new TableMigration(
          table, new TransactionRunner(() -> source, EntryTable.DEFINITION), Duration.ZERO);
      try (Connection connection = second.getConnection()) {
        migration.observe(table.contents(connection, List.of(table.markerId())));
      }
      migration.runIfDue(() -> true);
    }
  }

  private static byte[] passivated(long grant) {
    return EntryCodec.of(TestEntries.passivated(grant, grant));
  }

  private static StoreLocation directory(Path directory, FileOperations disk) {
    return new JournalDirectory(directory, ORIGIN, true, Clock.systemUTC(), disk);
  }

  private interface Scenario {
    void play(Run run) throws Exception;
  }

  private static void forEachOperation(Fault fault, Scenario scenario) throws Exception {
    Run faultless = new Run(fault, -1);
    scenario.play(faultless);
    assertThat(faultless.operations).hasValueGreaterThan(3 * WRITES);
    List<Callable<Void>> runs = new ArrayList<>();
    for (int operation = 0; operation < faultless.operations.get(); operation++) {
      Run run = new Run(fault, operation);
      runs.add(() -> {
        try {
          scenario.play(run);
          return null;
        } catch (Exception | AssertionError failed) {
          throw new AssertionError(
              fault + " at operation " + run.target + ", seed " + SEED, failed);
        }
      });
    }
    ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_RUNS);
    try {
      for (Future<Void> run : threads.invokeAll(runs)) {
        run.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** One execution of the workload, with a fault at one operation. */
  private static final class Run implements Intercepted.Interceptor {

    private final Fault fault;
    private final int target;
    private final AtomicInteger operations = new AtomicInteger();
    private final Map<String, byte[]> memory = new ConcurrentHashMap<>();
    private volatile boolean full;

    /** Completes when the current write is overdue. At startup and shutdown no caller waits, so a fault ends at once. */
    private volatile CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);

    Run(Fault fault, int target) {
      this.fault = fault;
      this.target = target;
    }

    void execute(StoreLocation healthy, StoreLocation faulty) throws Exception {
      memory.put("child-0", TestFrames.running(1));
      start(healthy).close();
      Map<String, byte[]> confirmed = new HashMap<>(memory);
      memory.put("joined", TestFrames.running(1));
      Store store;
      try {
        store = start(faulty);
      } catch (StartupException refused) {
        assertThat(read(healthy)).containsKey("child-0");
        store = start(faulty);
      }
      try {
        Random random = new Random(SEED);
        for (int write = 0; write < WRITES; write++) {
          byte[] entry =
              Arrays.copyOf(TestFrames.running(2 + write), random.nextBoolean() ? 300 : 70_000);
          String key = "child-" + random.nextInt(3);
          confirm(store, key, entry);
          confirmed.put(key, entry);
          Map<String, byte[]> found = read(healthy);
          confirmed.forEach(
              (name, value) -> assertThat(found.get(name)).as(name).isEqualTo(value));
        }
        memory.put("last", TestFrames.running(1));
        var _ = store.write("last", memory.get("last"));
      } finally {
        store.close();
      }
      StoreLocation.Opened after = healthy.open("reader", POLICY, new SpillFile(Path.of("unused")));
      assertThat(after.entries()).containsExactlyInAnyOrderEntriesOf(memory);
      assertThat(after.backend().problems()).isEmpty();
    }

    /** Passivates children, and drops from memory what the archive releases. */
    void archive(StoreLocation healthy, DataSource faulty) throws Exception {
      Map<String, byte[]> confirmed = new HashMap<>(Map.of("cart-0", passivated(1)));
      Store store;
      try {
        store = start(new DatabaseLocation(() -> faulty, ORIGIN, true));
      } catch (StartupException refused) {
        store = start(new DatabaseLocation(() -> faulty, ORIGIN, true));
      }
      try {
        EntryArchive archive = store.archive().orElseThrow();
        Random random = new Random(SEED);
        for (int write = 0; write < WRITES / 2; write++) {
          String key = "cart-" + random.nextInt(3);
          confirm(store, key, passivated(2 + write));
          confirmed.put(key, passivated(2 + write));
          try {
            memory.keySet().removeAll(archive.release(memory, Duration.ZERO));
            assertThat(archive.read(confirmed.keySet()))
                .containsExactlyInAnyOrderEntriesOf(confirmed);
          } catch (RuntimeException unavailable) {
            assertThat(unavailable).hasMessageContaining("SUPV04611");
          }
        }
      } finally {
        store.close();
      }
      Store restarted = start(healthy);
      try {
        Map<String, byte[]> due = new HashMap<>();
        restarted
            .archive()
            .orElseThrow()
            .forEachDue(0, 0, (key, entry) -> due.put(key, entry) == null);
        assertThat(due).containsExactlyInAnyOrderEntriesOf(confirmed);
        assertThat(restarted.progress()).isZero();
      } finally {
        restarted.close();
      }
    }

    private Store start(StoreLocation location) {
      Store store = new Store(location, POLICY, Clock.systemUTC());
      try {
        store.open("a", key -> 0);
        store.load((key, entry) -> {});
        store.start(memory::forEach, memory::get);
        store.catchUp();
        return store;
      } catch (StartupException refused) {
        store.close();
        throw refused;
      }
    }

    private void confirm(Store store, String key, byte[] entry) throws Exception {
      CompletableFuture<Void> stored = new CompletableFuture<>();
      CompletableFuture<Void> overdue = new CompletableFuture<>();
      full = false;
      reported = overdue;
      store
          .storage()
          .confirm(key, entry, () -> stored.complete(null), () -> overdue.complete(null));
      stored.get(SOON.toSeconds(), TimeUnit.SECONDS);
      overdue.complete(null);
      memory.put(key, entry); // as the data grid does, after the store
    }

    private static Map<String, byte[]> read(StoreLocation location) {
      return location.open("reader", POLICY, new SpillFile(Path.of("unused"))).entries();
    }

    @Override
    public Object around(Method operation, Object[] arguments, Intercepted.Operation real)
        throws Throwable {
      if (LOCAL.matcher(operation.getName()).matches()) {
        return real.proceed();
      }
      boolean hit = operations.getAndIncrement() == target;
      if (!hit && (!full || reported.isDone())) {
        return real.proceed();
      }
      if (fault == Fault.HANG) {
        reported.join();
        return real.proceed();
      }
      full = fault == Fault.NO_SPACE;
      // a database releases the locks of a connection that breaks
      if ((hit && fault != Fault.ERROR) || operation.getName().equals("close")) {
        if (operation.getName().equals("write")
            && arguments[1] instanceof ByteBuffer bytes
            && (long) arguments[2] > 0) {
          bytes.limit(bytes.position() + bytes.remaining() / 2);
        }
        if (real.proceed() instanceof AutoCloseable opened) {
          opened.close();
        }
      }
      throw operation.getDeclaringClass() == FileOperations.class
          ? new IOException("injected")
          : new SQLException("injected", "08006");
    }
  }
}
