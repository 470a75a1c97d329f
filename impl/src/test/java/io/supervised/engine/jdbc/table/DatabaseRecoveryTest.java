package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.StoreMetrics;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.testing.LogCapture;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store catches up with a database that fails as a whole or for single rows, and reports it meanwhile. */
@Tag("slow")
@Tag("gate")
class DatabaseRecoveryTest {

  private static final byte[] OLD = TestFrames.running(9);
  private static final byte[] NEW = TestFrames.running(10);
  private static final FailurePolicy LONG_TIMEOUT = new FailurePolicy(true, SOON);

  private final LogCapture log = new LogCapture();
  private final TestDatabase database = new TestDatabase();
  private final Map<String, byte[]> memory = new ConcurrentHashMap<>();
  private final AtomicBoolean down = new AtomicBoolean();
  private final DataSource source = Intercepted.unless(down::get, database.source());
  private final List<Store> stores = new ArrayList<>();

  @AfterEach
  void close() throws SQLException {
    down.set(false);
    stores.forEach(Store::close);
    database.close();
    log.close();
  }

  @Test
  void an_outage_is_a_problem_with_its_backlog_until_the_store_has_caught_up() {
    Store store = start(source, LONG_TIMEOUT);
    down.set(true);
    write(store, "cart", OLD);
    assertThat(store.write("bill", OLD)).as("no further write waits").isCompleted();
    assertThat(store.isRefusing()).isTrue();
    assertThat(store.problems()).singleElement().satisfies(problem -> {
      assertThat(problem.message()).contains("SUPV00424", "08001");
      assertThat(problem.count()).isEqualTo(2);
    });
    assertThat(store.metrics())
        .contains(new StoreMetrics("table supervised_entry", true, true, Duration.ZERO, 2));
    down.set(false);
    await().atMost(SOON).until(() -> store.problems().isEmpty());
    assertThat(store.metrics().orElseThrow().writeLatency()).isPositive();
    assertThat(stored()).containsOnlyKeys("cart", "bill");
    assertThat(log.with("SUPV00424", "SUPV00425")).hasSize(2);
  }

  /** The running nodes write the same reserved rows, so the database may abort any change of a start. */
  @Test
  void a_start_survives_a_deadlock_in_any_of_its_writes() {
    write(start(source, LONG_TIMEOUT), "cart", OLD);
    AtomicInteger untilDeadlock = new AtomicInteger();
    int victim = 0;
    do {
      untilDeadlock.set(++victim);
      DataSource contended =
          Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
            if (operation.getName().equals("executeBatch")
                && untilDeadlock.decrementAndGet() == 0) {
              throw new BatchUpdateException("Deadlock found", "40001", new int[0]);
            }
            return real.proceed();
          });
      Store store =
          DatabaseStore.in(() -> contended, "shop", 64, Clock.systemUTC(), true).with(LONG_TIMEOUT);
      stores.add(store);
      assertThat(store.open("b")).containsKey("cart");
    } while (untilDeadlock.get() <= 0);
    assertThat(victim).isGreaterThan(2);
  }

  @Test
  void a_stop_during_an_outage_logs_the_number_of_unwritten_entries() {
    Store store = start(source, new FailurePolicy(false, SOON, Duration.ofMillis(100)));
    down.set(true);
    write(store, "cart", OLD);
    write(store, "bill", OLD);
    store.close();
    assertThat(log.with("SUPV01002")).singleElement().asString().contains(" 2 ");
  }

  @Test
  void a_stop_does_not_wait_for_a_hanging_connection() {
    AtomicBoolean hang = new AtomicBoolean();
    Store store = start(
        Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
          if (hang.getAndSet(false)) {
            new CountDownLatch(1).await();
          }
          return real.proceed();
        }),
        new FailurePolicy(false, Duration.ofMillis(100), Duration.ofDays(1)));
    hang.set(true);
    write(store, "cart", OLD);
    await().atMost(SOON).untilFalse(hang);
    store.close();
    assertThat(stored()).containsOnlyKeys("cart");
  }

  @Test
  void a_pool_that_provides_no_connection_is_named_as_the_cause() {
    CountDownLatch started = new CountDownLatch(1);
    AtomicBoolean stopped = new AtomicBoolean();
    Store store = start(
        Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
          if (stopped.get() && operation.getName().equals("getConnection")) {
            started.await();
          }
          return real.proceed();
        }),
        new FailurePolicy(true, Duration.ofMillis(300), Duration.ofDays(1)));
    stopped.set(true);
    write(store, "cart", OLD);
    List<Problem> problems = store.problems();
    started.countDown();
    assertThat(problems.get(0).message()).contains("SUPV00424", "pool");
  }

  @Test
  void a_rejected_row_blocks_no_other_and_is_reported_without_its_content() throws Exception {
    Store store = start(source, LONG_TIMEOUT);
    database.execute("ALTER TABLE supervised_entry ALTER content VARBINARY(1000)");
    var _ = store.write("large", Arrays.copyOf(OLD, 5_000));
    write(store, "small", OLD);
    awaitProblem(store, "store-rejected-rows");
    assertThat(stored()).containsOnlyKeys("small");
    assertThat(store.isRefusing()).isFalse();
    assertThat(log.with("SUPV01003"))
        .singleElement()
        .asString()
        .contains("'large'", "22001")
        .doesNotContain("6c61726765");
    write(store, "large", NEW);
    await().atMost(SOON).until(() -> store.problems().isEmpty());
    assertThat(stored()).containsEntry("large", NEW);
  }

  @Test
  void a_horizon_waits_for_the_children_that_it_would_hide() throws Exception {
    Store store = start(source, LONG_TIMEOUT);
    String horizon = RegistryKey.stateOf(TombstoneHorizon.NAME);
    database.execute("ALTER TABLE supervised_entry ALTER content VARBINARY(1000)");
    write(store, "large", Arrays.copyOf(OLD, 5_000));
    CompletionStage<Void> written = store.write(horizon, OLD);
    write(store, "small", OLD);
    assertThat(stored()).containsOnlyKeys("small");
    write(store, "large", NEW);
    assertThat(written).succeedsWithin(SOON);
    assertThat(stored()).containsOnlyKeys("small", "large", horizon);
  }

  @Test
  void the_collation_does_not_decide_which_entry_is_newer() throws Exception {
    database.execute("SET COLLATION DANISH");
    Store store = start(source, LONG_TIMEOUT);
    write(store, "cart", TestFrames.running(0xaa));
    write(store, "cart", TestFrames.running(0xab));
    write(store, "cart", TestFrames.running(0xaa));
    assertThat(stored()).containsEntry("cart", TestFrames.running(0xab));
    assertThat(store.problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_row_of_a_second_cluster_is_reported_and_nothing_is_confirmed_until_it_is_deleted(
      boolean counts) throws Exception {
    Store first = start(
        Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
          Object result = real.proceed();
          if (!counts && result instanceof int[] updated) {
            Arrays.fill(updated, Statement.SUCCESS_NO_INFO);
          }
          return result;
        }),
        LONG_TIMEOUT);
    write(first, "cart", OLD);
    write(first, "bill", OLD);
    Store second = start(source, LONG_TIMEOUT);
    assertThat(second.write("cart", TestFrames.running(99))).succeedsWithin(SOON);
    AtomicBoolean confirmed = new AtomicBoolean();
    first.storage().confirm("cart", NEW, () -> confirmed.set(true), () -> {});
    awaitProblem(first, "store-second-cluster");
    assertThat(confirmed).isFalse();
    database.execute("DELETE FROM supervised_entry");
    await().atMost(SOON).until(() -> confirmed.get() && stored().size() == 2);
    assertThat(stored()).containsOnly(Map.entry("cart", NEW), Map.entry("bill", OLD));
  }

  /** The holder of a transactional state claims its row without replicating it. */
  @Test
  void a_state_that_is_ahead_of_the_registry_is_foreign_only_if_its_holder_is_unknown() {
    FailurePolicy lenient = new FailurePolicy(false, SOON);
    Store replica = start(source, lenient);
    Store holder = start(source, lenient);
    Map.of("cart", 10, "bill", 11).forEach((child, grant) -> {
      write(holder, child, NEW);
      assertThat(holder.write(RegistryKey.stateOf(child), stateOfGrant(grant)))
          .succeedsWithin(SOON);
      write(replica, RegistryKey.stateOf(child), stateOfGrant(9));
    });

    awaitProblem(replica, "store-second-cluster");
    assertThat(log.with("SUPV01004")).singleElement().asString().contains("'bill'");
    assertThat(replica.metrics().orElseThrow().backlog()).isOne();
  }

  private static byte[] stateOfGrant(long grant) {
    Version late = new Version(TestEntries.active("cart", grant).written().grant(), 1_000);
    DesiredState empty = new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE);
    return EntryCodec.of(new ChildEntry(empty, late, late, null));
  }

  @Test
  void a_late_removal_leaves_a_newer_row() {
    Store store = start(source, LONG_TIMEOUT);
    write(store, "cart", NEW);
    write(store, "bill", OLD);
    assertThat(store.remove("cart", OLD)).succeedsWithin(SOON);
    assertThat(store.remove("bill", OLD)).succeedsWithin(SOON);
    assertThat(stored()).containsOnlyKeys("cart");
  }

  @Test
  void a_dropped_table_is_created_and_filled_again() throws Exception {
    Store store = start(source, LONG_TIMEOUT);
    write(store, "cart", OLD);
    database.execute("DROP TABLE supervised_entry");
    write(store, "bill", OLD);
    await().atMost(SOON).untilAsserted(() -> assertThat(stored()).containsOnlyKeys("cart", "bill"));
  }

  @Test
  void a_batch_of_known_rows_takes_one_statement_and_one_commit() throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    DataSource counted = Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
      calls.add(operation.getName());
      return real.proceed();
    });
    StoreBackend table = new DatabaseLocation(() -> counted, new Origin("shop", 64), true)
        .open("a", LONG_TIMEOUT, new SpillFile(Path.of("unused")))
        .backend();
    table.write(List.of(EntryChange.write("cart", OLD), EntryChange.write("bill", OLD)));
    calls.clear();
    table.write(List.of(EntryChange.write("cart", NEW), EntryChange.write("bill", NEW)));
    assertThat(calls)
        .filteredOn(call -> call.matches("execute.*|commit|.*Isolation"))
        .containsExactly("executeBatch", "commit");
  }

  private static void awaitProblem(Store store, String kind) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(store.problems()).extracting(Problem::kind).containsExactly(kind));
  }

  private void write(Store store, String key, byte[] entry) {
    memory.merge(key, entry, (present, next) -> EntryCodec.isNewer(next, present) ? next : present);
    assertThat(store.write(key, entry)).succeedsWithin(SOON);
  }

  private Store start(DataSource from, FailurePolicy policy) {
    Store store =
        DatabaseStore.in(() -> from, "shop", 64, Clock.systemUTC(), true).with(policy);
    stores.add(store);
    store.open("a");
    store.start(memory::forEach, memory::get);
    store.catchUp();
    return store;
  }

  private Map<String, byte[]> stored() {
    return DatabaseStore.in(database::source, "shop", 64, Clock.systemUTC(), true)
        .open("reader");
  }
}
