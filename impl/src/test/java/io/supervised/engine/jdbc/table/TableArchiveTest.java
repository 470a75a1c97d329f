package io.supervised.engine.jdbc.table;

import static io.supervised.engine.codec.snapshot.PendingWork.NEVER;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.DatabaseKind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The indexed table: its migration, its queries, and the loss of rows that no node holds. */
@Tag("slow")
class TableArchiveTest {

  private static final int CHILDREN = 600;
  private static final int SEGMENT = 7;
  private static final String PLACED = RegistryKey.placed(3, "placed");
  private static final String PAGE = RegistryKey.stateOf("\u0005page:1:2");
  private static final byte[] STATE = EntryCodec.of(TestEntries.savedState(1, 1));
  private static final FailurePolicy REFUSE = new FailurePolicy(true, Duration.ofSeconds(10));

  private final TestDatabase database = new TestDatabase();
  private final List<Store> stores = new ArrayList<>();

  @AfterEach
  void close() throws SQLException {
    stores.forEach(Store::close);
    database.close();
  }

  @Test
  void a_released_table_is_indexed_although_its_migration_is_interrupted() throws Exception {
    migratesAndAnswers(database.source());
  }

  @Test
  void a_deleted_state_is_in_no_index_of_resident_rows_but_is_loaded_with_its_tombstone()
      throws Exception {
    Version version = TestEntries.started(2, 1).written();
    DesiredState deleted = new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.DROPPED);
    Map<String, byte[]> rows = Map.of(
        "order/1",
        EntryCodec.of(
            new ChildEntry(new DesiredState.Ended(UUID.randomUUID()), version, version, null)),
        RegistryKey.stateOf("order/1"),
        EntryCodec.of(new ChildEntry(deleted, version, version, null)),
        RegistryKey.stateOf(TombstoneHorizon.RESIDENT_NAME),
        EntryCodec.of(new TombstoneHorizon(Version.NONE).entry(version)));
    Store store = indexed(database.source());
    rows.forEach((key, entry) -> write(store, key, entry));

    try (Connection connection = database.source().getConnection()) {
      String resident = "SELECT COUNT(*) FROM supervised_entry WHERE status = " + RowIndex.RESIDENT;
      assertThat(EntryTable.number(connection, resident)).isEqualTo(2);
    }
    assertThat(start(database.source(), REFUSE).load((key, entry) -> {}))
        .containsExactlyInAnyOrderEntriesOf(rows);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("processes")
  void real_servers_index_a_released_table(DatabaseKind kind) throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind)) {
      migratesAndAnswers(server.pool());
      countsByName(server.pool());
      lossIsReported(server.pool());
      frozenNodeRevivesNothing(server.pool());
      stores.forEach(Store::close);
      maintenanceStopsNoWrite(server.source());
    }
  }

  @Test
  @Tag("processes")
  void a_restart_makes_postgresql_read_no_archived_rows() throws Exception {
    Map<String, byte[]> rows = new HashMap<>(Map.of(PLACED, passivated(1, NEVER)));
    for (int number = 0; number < CHILDREN; number++) {
      rows.put("cart-" + number, passivated(1, NEVER));
      rows.put(RegistryKey.stateOf("cart-" + number), STATE);
    }
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        Connection connection = server.source().getConnection();
        Statement statement = connection.createStatement()) {
      new ReleasedTable(server.pool()).write(rows);
      indexed(server.pool()).close();
      statement.execute("VACUUM FULL ANALYZE supervised_entry");
      connection.setAutoCommit(false);
      String rowsRead = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
          + " WHERE relname = 'supervised_entry'";
      long before = EntryTable.number(connection, rowsRead);
      Map<String, byte[]> resident = new HashMap<>();

      TableArchive.readResident(new EntryTable(new Origin("shop", 64)), connection, resident::put);

      assertThat(resident).containsOnlyKeys(PLACED);
      assertThat(EntryTable.number(connection, rowsRead) - before).isEqualTo(1);
    }
  }

  @Test
  void the_standard_dialect_indexes_a_released_table() throws Exception {
    try (TestDatabase derby = TestDatabase.derby()) {
      migratesAndAnswers(derby.source());
      countsByName(derby.source());
      lossIsReported(derby.source());
      frozenNodeRevivesNothing(derby.source());
      stores.forEach(Store::close);
    }
  }

  /** A dump is open while a node, and then the script, alter a table with large states. */
  private void maintenanceStopsNoWrite(DataSource source) throws Exception {
    Map<String, byte[]> large = new HashMap<>();
    for (int number = 0; number < 20; number++) {
      large.put(RegistryKey.stateOf("large-" + number), TestEntries.state(1, 1, new byte[1 << 20]));
    }
    try (Connection owner = source.getConnection();
        Statement script = owner.createStatement();
        Connection dump = source.getConnection();
        Statement reading = dump.createStatement()) {
      script.execute("DROP TABLE supervised_entry");
      ReleasedTable released = new ReleasedTable(source);
      released.write(large);
      Dialect dialect = Dialect.of(owner);
      dump.setAutoCommit(false);
      reading.executeQuery("SELECT id FROM supervised_entry").close();

      assertThat(run(() -> EntryIndexes.addColumns(owner)))
          .failsWithin(SOON)
          .withThrowableThat()
          .havingCause()
          .isInstanceOf(SQLException.class);
      dump.commit();
      EntryIndexes.addColumns(owner);
      reading.executeQuery("SELECT id FROM supervised_entry").close();
      if (!dialect.equals(
          DialectName.POSTGRESQL.dialect())) { // whose concurrent build blocks no write
        assertThat(run(() -> EntryIndexes.create(owner)))
            .failsWithin(SOON)
            .withThrowableThat()
            .havingCause()
            .isInstanceOf(SQLException.class);
      }
      dump.commit();
      indexed(source).close();

      script.execute("DROP TABLE supervised_entry");
      ReleasedTable scripted = new ReleasedTable(source);
      reading.executeQuery("SELECT id FROM supervised_entry").close();
      SqlTask upgrade = () -> {
        for (String sql : EntryIndexes.script(dialect, true).split(";\n", 0)) {
          script.execute(sql);
        }
      };
      Future<Void> first = run(upgrade);
      await().atMost(SOON).until(() -> first.isDone() || isAltering(source, dialect));
      assertThat(run(() -> scripted.write(Map.of("cart", passivated(1, NEVER)))))
          .succeedsWithin(SOON);
      dump.commit();
      if (dialect.equals(DialectName.MYSQL.dialect())) { // whose scripts cannot loop
        assertThat(first).failsWithin(SOON);
        upgrade.run();
      } else {
        assertThat(first).succeedsWithin(SOON);
      }
      assertThat(EntryIndexes.hasColumns(owner)).isTrue();
    }
  }

  private static boolean isAltering(DataSource source, Dialect dialect) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return 0
          < EntryTable.number(
              connection,
              dialect.equals(DialectName.POSTGRESQL.dialect())
                  ? "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event IN ('relation', 'PgSleep')"
                  : "SELECT COUNT(*) FROM information_schema.processlist WHERE state IN ('Waiting for table metadata lock', 'User sleep')");
    }
  }

  private interface SqlTask {
    void run() throws SQLException;
  }

  private static Future<Void> run(SqlTask work) {
    FutureTask<Void> task = new FutureTask<>(() -> {
      work.run();
      return null;
    });
    new Thread(task).start();
    return task;
  }

  private void migratesAndAnswers(DataSource source) throws Exception {
    ReleasedTable released = new ReleasedTable(source);
    Map<String, byte[]> resident = Map.of(
        "active",
        EntryCodec.of(TestEntries.started(1, 1)),
        RegistryKey.stateOf("active"),
        STATE,
        PLACED,
        passivated(1, NEVER),
        RegistryKey.stateOf(PLACED),
        STATE);
    Map<String, byte[]> all = new HashMap<>(resident);
    all.put(PAGE, STATE);
    for (int number = 0; number < CHILDREN; number++) {
      all.put("cart-" + number, passivated(1, number / 2));
      all.put(RegistryKey.stateOf("cart-" + number), STATE);
    }
    released.write(all);

    Store interrupted = start(source, REFUSE);
    AtomicInteger steps = new AtomicInteger();
    interrupted.migrateWhile(() -> steps.incrementAndGet() < 3);
    await().atMost(SOON).until(() -> steps.get() > 3);
    assertThat(archive(interrupted).isIndexed()).isFalse();
    interrupted.close();
    assertThat(start(source, REFUSE).load((key, entry) -> {}))
        .containsExactlyInAnyOrderEntriesOf(all);

    for (int number = 0; number < CHILDREN; number++) { // also the rows that are indexed by now
      all.put("cart-" + number, passivated(2, 1_000 + number / 2));
    }
    released.write(all);
    EntryArchive archive = archive(indexed(source));

    assertThat(archive.countPassivated("")).isEqualTo(CHILDREN + 1);
    assertThat(archive.countPassivatedByBean()).isEqualTo(Map.of("cart", CHILDREN + 1L));
    assertThat(archive.entries(SEGMENT, List.of("cart", "other")))
        .hasSizeGreaterThanOrEqualTo(CHILDREN)
        .containsKey("cart-0");
    assertThat(archive.entries(SEGMENT, List.of("Cart"))).containsOnlyKeys("active");
    assertThat(archive.entries(3, List.of())).containsOnlyKeys(PLACED);
    assertThat(archive.entriesFrom(0, List.of("cart"), "", 2))
        .hasSize(SEGMENT + 1)
        .last(InstanceOfAssertFactories.MAP)
        .containsKeys("active", "cart-0");
    assertThat(archive.entriesFrom(0, List.of("other"), "other/", 1))
        .hasSize(64)
        .allMatch(Map::isEmpty);
    assertThat(archive.read(List.of("cart-5", PAGE, "unknown"))).containsOnlyKeys("cart-5", PAGE);
    assertThat(dueTimes(archive, 1_001, Long.MAX_VALUE))
        .isEqualTo(LongStream.range(2, CHILDREN)
            .map(number -> 1_000 + number / 2)
            .boxed()
            .toList());
    assertThat(dueTimes(archive, 0, 1_001)).containsExactly(1_000L, 1_000L, 1_001L);

    Store restarted = start(source, REFUSE);
    assertThat(restarted.load((key, entry) -> {})).containsExactlyInAnyOrderEntriesOf(resident);
    assertThat(restarted.lastArchivedRound()).isEqualTo(9);
    Store lenient = start(source, FailurePolicy.DEFAULT);
    assertThat(lenient.hasArchivedEntries()).isTrue();
    assertThat(lenient.load((key, entry) -> {})).containsExactlyInAnyOrderEntriesOf(all);

    write(lenient, "cart-0", EntryCodec.of(TestEntries.started(3, 1)));
    write(restarted, "new", passivated(3, 5));
    assertThat(archive.countPassivated("")).isEqualTo(CHILDREN + 1);
    assertThat(dueTimes(archive, 0, 1_000)).containsExactly(5L, 1_000L);

    Map<String, byte[]> late = Map.of("cart-1", passivated(4, 6));
    released.write(late);
    assertThat(archive.release(late, Duration.ZERO)).containsOnly("cart-1");
    assertThat(dueTimes(archive, 0, 1_000)).containsExactly(5L, 6L, 1_001L);
  }

  @Test
  void entities_and_the_children_of_a_supervisor_are_counted_by_the_index() {
    countsByName(database.source());
  }

  private void countsByName(DataSource source) {
    Store store = indexed(source);
    Stream.of("cart/1", "cart/eu:2", "Cart/3", "eu:cart/1", "eu:4", "EU:5")
        .forEach(name -> write(store, name, passivated(1, NEVER)));
    write(store, "cart/active", EntryCodec.of(TestEntries.started(1, 1)));
    write(store, "cart/ended", EntryCodec.of(TestEntries.ended(1, 1)));
    write(store, "cart/moving", EntryCodec.of(TestEntries.moved(1, 3)));
    write(store, RegistryKey.placed(3, "eu:cart/placed"), passivated(1, NEVER));
    EntryArchive archive = archive(store);

    assertThat(archive.countEntities(List.of("cart"), "cart/", Set.of())).isEqualTo(3);
    assertThat(archive.countEntities(List.of("cart"), "eu:cart/", Set.of())).isEqualTo(1);
    assertThat(archive.countEntities(List.of("cart"), "cart/", Set.of("cart/1", "cart/none")))
        .isEqualTo(2);
    assertThat(archive.dueEntities(List.of("other"), "cart/", Long.MAX_VALUE, 10))
        .isEmpty();
    assertThat(archive.countEntities(List.of("other"), "cart/", Set.of())).isZero();
    assertThat(archive.countPassivated("eu:")).isEqualTo(3);
  }

  @Test
  void a_node_that_freezes_before_its_write_revives_no_purged_child() {
    frozenNodeRevivesNothing(database.source());
  }

  private void frozenNodeRevivesNothing(DataSource source) {
    Store holder = start(source, REFUSE);
    AtomicBoolean armed = new AtomicBoolean();
    Store frozen = start(
        Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
          if (operation.getName().equals("prepareStatement")
              && String.valueOf(arguments[0]).matches(".*INSERT INTO supervised_entry.*status.*")
              && armed.getAndSet(false)) {
            Version purge = TestEntries.written(1, 7);
            write(
                holder,
                TombstoneHorizon.stateKey(TombstoneHorizon.RESIDENT_NAME, SEGMENT, name -> SEGMENT),
                EntryCodec.of(new TombstoneHorizon(purge).entry(purge)));
          }
          return real.proceed();
        }),
        REFUSE);

    armed.set(true);
    write(frozen, "purged", passivated(1, NEVER));
    write(frozen, "restored", passivated(2, NEVER));

    assertThat(armed).isFalse();
    assertThat(archive(holder).read(List.of("purged", "restored"))).containsOnlyKeys("restored");
  }

  @Test
  @Tag("gate")
  void a_node_that_was_cut_off_writes_no_active_child_that_was_purged_meanwhile() {
    Store holder = indexed(database.source());
    Store cutOff = start(database.source(), REFUSE);
    Version purge = TestEntries.written(1, 7);
    write(
        holder,
        TombstoneHorizon.stateKey(TombstoneHorizon.RESIDENT_NAME, SEGMENT, name -> SEGMENT),
        EntryCodec.of(new TombstoneHorizon(purge).entry(purge)));

    write(cutOff, "purged", EntryCodec.of(TestEntries.started(1, 1)));
    write(cutOff, "later", EntryCodec.of(TestEntries.started(2, 1)));

    assertThat(archive(holder).read(List.of("purged", "later"))).containsOnlyKeys("later");
  }

  @Test
  void a_user_without_ddl_rights_works_as_before_until_the_upgrade_script_has_run()
      throws Exception {
    new ReleasedTable(database.source()).write(Map.of("cart-1", passivated(1, NEVER)));
    database.execute("CREATE USER node PASSWORD 'node'");
    database.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON SCHEMA public TO node");
    LogCapture log = new LogCapture("io.supervised.store");
    try (Connection owner = database.source().getConnection();
        Statement script = owner.createStatement()) {
      String url = owner.getMetaData().getURL();
      Store store = start(
          TestDatabase.sourceOf(() -> DriverManager.getConnection(url, "node", "node")), REFUSE);
      store.migrateWhile(() -> true);
      await().atMost(SOON).until(() -> !log.with("SUPV04612").isEmpty());
      write(store, "cart-2", passivated(1, NEVER));
      assertThat(archive(store).read(List.of("cart-1", "cart-2"))).hasSize(2);

      script.execute(EntryIndexes.script(DialectName.H2.dialect(), true));

      await().atMost(SOON).until(archive(store)::isIndexed);
      assertThat(archive(store).countPassivated("")).isEqualTo(2);
    } finally {
      log.close();
    }
  }

  @Test
  void the_loss_of_a_released_row_fails_all_queries_until_it_is_accepted() throws Exception {
    lossIsReported(database.source());
  }

  private void lossIsReported(DataSource source) throws Exception {
    Store store = start(source, REFUSE);
    Store other = start(source, REFUSE);
    List<String> key = List.of("bill");
    write(store, "bill", passivated(1, NEVER));
    TableCopy copy = new TableCopy(source);
    write(store, "bill", passivated(2, NEVER));
    assertThat(archive(store).release(Map.of("bill", passivated(3, NEVER)), Duration.ZERO))
        .isEmpty();
    assertThat(archive(store).release(Map.of("bill", passivated(2, NEVER)), Duration.ZERO))
        .containsOnly("bill");
    assertThat(archive(other).read(key)).containsEntry("bill", passivated(2, NEVER));
    store.close();

    copy.promote();

    assertThatThrownBy(() -> archive(other).read(key)).hasMessageContaining("SUPV04610");
    assertThat(other.problems()).anyMatch(problem -> problem.kind().equals("store-lost-rows"));
    EntryArchive later = archive(start(source, REFUSE));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThatThrownBy(() -> later.read(key)).hasMessageContaining("SUPV04610"));
    assertThat(other.acceptLoss()).isTrue();
    assertThat(archive(other).read(key)).containsEntry("bill", passivated(1, NEVER));
    assertThat(later.read(key)).containsEntry("bill", passivated(1, NEVER));
    assertThat(other.acceptLoss()).isFalse();
  }

  @Test
  void a_node_that_missed_a_loss_does_not_report_it_after_it_was_accepted() throws Exception {
    AtomicBoolean disconnected = new AtomicBoolean();
    Store absent = start(
        Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
          if (disconnected.get() && operation.getName().equals("prepareStatement")) {
            throw new SQLException("disconnected");
          }
          return real.proceed();
        }),
        REFUSE);
    Store store = start(database.source(), REFUSE);
    List<String> key = List.of("bill");
    for (int loss = 1; loss <= 2; loss++) {
      TableCopy copy = new TableCopy(database.source());
      write(absent, "bill", passivated(loss, NEVER));
      assertThat(archive(absent).release(Map.of("bill", passivated(loss, NEVER)), Duration.ZERO))
          .hasSize(1);
      assertThat(archive(store).read(key)).hasSize(1);
      disconnected.set(true);
      copy.promote();
      assertThatThrownBy(() -> archive(store).read(key)).hasMessageContaining("SUPV04610");
      assertThat(store.acceptLoss()).isTrue();

      disconnected.set(false);

      assertThat(archive(absent).read(key)).isEmpty();
    }
  }

  @Test
  void a_rollback_that_spares_the_released_rows_is_no_loss() throws Exception {
    Store store = start(database.source(), REFUSE);
    write(store, "bill", passivated(1, NEVER));
    assertThat(archive(store).release(Map.of("bill", passivated(1, NEVER)), Duration.ZERO))
        .hasSize(1);
    TableCopy copy = new TableCopy(database.source());
    start(database.source(), REFUSE); // stamps the timeline
    assertThat(archive(store).read(List.of("bill"))).hasSize(1);

    copy.promote();

    assertThat(archive(store).read(List.of("bill"))).hasSize(1);
  }

  private static List<Long> dueTimes(EntryArchive archive, long from, long until) {
    List<Long> times = new ArrayList<>();
    archive.forEachDue(SEGMENT, from, (key, entry) -> {
      long due = EntryCodec.read(key, entry).orElseThrow().dueMillis();
      times.add(due);
      return due < until;
    });
    return times;
  }

  private static byte[] passivated(long grant, long due) {
    return EntryCodec.of(TestEntries.passivated(grant, due));
  }

  private static void write(Store store, String key, byte[] entry) {
    store.write(key, entry).toCompletableFuture().join();
  }

  private static EntryArchive archive(Store store) {
    return store.archive().orElseThrow();
  }

  private Store indexed(DataSource source) {
    Store store = start(source, REFUSE);
    store.migrateWhile(() -> true);
    await().atMost(SOON).until(archive(store)::isIndexed);
    return store;
  }

  private Store start(DataSource source, FailurePolicy policy) {
    Store store =
        DatabaseStore.in(() -> source, "shop", 64, Clock.systemUTC(), true).with(policy);
    stores.add(store);
    store.open("a", key -> RegistryKey.segment(RegistryKey.childOf(key)).orElse(SEGMENT));
    store.start(none -> {}, _ -> null);
    store.catchUp();
    return store;
  }
}
