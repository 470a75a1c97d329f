package io.supervised.engine.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreLocation;
import io.supervised.engine.registry.store.journal.FileOperations;
import io.supervised.engine.registry.store.journal.JournalDirectory;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Journals and tables of earlier versions must stay readable. Files are added here, and never changed or removed. */
class StoredFormatsTest {

  @TempDir
  private Path directory;

  @Test
  void the_first_format_is_read_with_all_kinds_of_entries() throws Exception {
    copy("written-by-0.1.0.journal");
    Map<String, byte[]> entries =
        Store.in(directory, "shop", 64, false, Clock.systemUTC()).open("a");
    assertThat(entries).hasSize(6);
    assertThat(entry(entries, "greeter").child())
        .hasValueSatisfying(child -> assertThat(child.node().name()).isEqualTo("a"));
    assertThat(entry(entries, "cart-7").desired())
        .isInstanceOfSatisfying(
            DesiredState.Started.class,
            started -> assertThat(started.spec().bean()).isEqualTo("cart"));
    assertThat(entry(entries, "cart-8").desired()).isInstanceOf(DesiredState.Ended.class);
    assertThat(entry(entries, "cart-9").desired()).isEqualTo(new DesiredState.Placed(13));
    assertThat(entry(entries, RegistryKey.placed(13, "cart-9")).shouldRun()).isTrue();
    assertThat(entry(entries, RegistryKey.stateOf("cart-7")).desired())
        .isInstanceOfSatisfying(DesiredState.SavedState.class, kept -> {
          assertThat(kept.state().version()).isEqualTo(2);
          assertThat(kept.state().bytes()).isEqualTo("five".getBytes(UTF_8));
        });
  }

  @Test
  void a_journal_with_its_committed_length_is_read_as_intact() throws Exception {
    copy("with-committed-length.journal");
    StoreLocation.Opened opened = new JournalDirectory(
            directory, new Origin("shop", 64), false, Clock.systemUTC(), FileOperations.REAL)
        .open("a", FailurePolicy.DEFAULT, new SpillFile(Path.of("unused")));
    assertThat(opened.entries()).hasSize(6);
    assertThat(opened.backend().problems()).isEmpty();
  }

  /** The table has an active, a placed and three archived children, a page of receipts, the second horizon, the marker, the timeline and the floor. */
  @Test
  void an_indexed_table_is_loaded_and_queried_through_its_columns() throws Exception {
    try (TestDatabase database = new TestDatabase()) {
      Store store = restored(database, "indexed-table.sql");
      String placed = RegistryKey.placed(3, "placed");
      String horizon = TombstoneHorizon.stateKey(TombstoneHorizon.RESIDENT_NAME, 7, name -> 3);

      Map<String, byte[]> loaded = store.open("a");
      assertThat(loaded)
          .containsOnlyKeys(
              "active",
              RegistryKey.stateOf("active"),
              placed,
              RegistryKey.stateOf(placed),
              horizon);
      assertThat(TombstoneHorizon.of(entry(loaded, horizon)).until())
          .isEqualTo(TestEntries.written(1, 7));
      assertThat(store.lastArchivedRound()).isEqualTo(9);
      EntryArchive archive = store.archive().orElseThrow();
      assertThat(archive.read(List.of("idle", RegistryKey.stateOf("idle")))).hasSize(2);
      List<String> due = new ArrayList<>();
      archive.forEachDue(7, 0, (key, entry) -> due.add(key));
      assertThat(due).containsExactly("due");
      assertThat(archive.countPassivatedByBean()).isEqualTo(Map.of("cart", 4L));
      assertThat(archive.countPassivated("eu:")).isEqualTo(1);
      assertThat(archive.countEntities(List.of("cart"), "eu:cart/", Set.of())).isEqualTo(1);
    }
  }

  /** The table has a tombstone, the deleted state of its child with the status 2, the second horizon, the marker and the timeline. */
  @Test
  void a_deleted_state_is_loaded_with_its_tombstone() throws Exception {
    try (TestDatabase database = new TestDatabase()) {
      String state = RegistryKey.stateOf("order/1");

      Map<String, byte[]> loaded = restored(database, "deleted-state.sql").open("a");

      assertThat(loaded)
          .containsOnlyKeys("order/1", state, RegistryKey.stateOf(TombstoneHorizon.RESIDENT_NAME));
      assertThat(entry(loaded, "order/1").desired()).isInstanceOf(DesiredState.Ended.class);
      assertThat(entry(loaded, state).savedState().orElseThrow().state().isNone())
          .isTrue();
    }
  }

  private static Store restored(TestDatabase database, String dump) throws Exception {
    try (InputStream script = StoredFormatsTest.class.getResourceAsStream("/store/" + dump)) {
      database.execute(new String(script.readAllBytes(), UTF_8));
    }
    return DatabaseStore.in(database::source, "shop", 64, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, Duration.ofSeconds(10)));
  }

  @Test
  void a_stored_witness_shows_that_the_rows_of_its_cluster_were_deleted() throws Exception {
    try (TestDatabase database = new TestDatabase()) {
      database.execute(Tables.ENTRY.create(DialectName.H2.dialect()));
      database.execute(
          "INSERT INTO supervised_entry (id, cluster_name, newness, content) VALUES"
              + " ('6570e209661e083381c24131efa102e33ee85875d10a94119bddd0d8d2043c0b', '#store', '1', X'00000001000000000000000c7769746e6573733a73686f7031')");
      Store store = DatabaseStore.in(database::source, "shop", 64, Clock.systemUTC(), true)
          .with(new FailurePolicy(true, Duration.ofSeconds(10)));

      assertThat(store.open("a")).isEmpty();
      assertThatThrownBy(() -> store.archive().orElseThrow().read(List.of("cart")))
          .hasMessageContaining("SUPV04610");
    }
  }

  private static ChildEntry entry(Map<String, byte[]> entries, String key) {
    return EntryCodec.read(key, requireNonNull(entries.get(key))).orElseThrow();
  }

  private void copy(String file) throws Exception {
    try (InputStream written =
        requireNonNull(StoredFormatsTest.class.getResourceAsStream("/store/" + file))) {
      Files.copy(written, directory.resolve("a-1-1.journal"));
    }
  }
}
