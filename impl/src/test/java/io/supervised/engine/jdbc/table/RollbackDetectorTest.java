package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.TableCopy;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreLocation;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node detects every loss of commits that it relies on, and reports none that did not happen. */
class RollbackDetectorTest {

  private static final byte[] OLD = TestFrames.running(9);
  private static final byte[] NEW = TestFrames.running(10);
  private static final String PAGE =
      RegistryKey.stateOf(RegistryKey.placed(3, RegistryLookup.pageName(3, "cart", "m0")));

  private final TestDatabase database = new TestDatabase();
  private final Map<String, byte[]> memory = new HashMap<>();
  private final StoreBackend a = open().backend();
  private final StoreBackend b = open().backend();

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void the_loss_of_the_very_last_commit_is_detected_once() throws Exception {
    write(a, "cart", OLD);
    assertThat(detects(a)).isFalse();
    TableCopy copy = new TableCopy(database.source());
    write(a, "cart", NEW);
    copy.promote();
    write(a, "bill", NEW);
    assertThat(detects(a)).isTrue();
    assertThat(detects(a)).isFalse();
  }

  @Test
  void a_loss_is_detected_although_the_next_write_has_replaced_the_row() throws Exception {
    TableCopy copy = new TableCopy(database.source());
    write(a, "cart", OLD);
    copy.promote();
    write(a, "cart", NEW);
    assertThat(detects(a)).isTrue();
  }

  @Test
  void the_stamps_of_another_node_do_not_hide_a_loss() throws Exception {
    TableCopy copy = new TableCopy(database.source());
    write(a, "cart", OLD);
    assertThat(detects(a)).isFalse();
    copy.promote();
    for (int grant = 1; grant < 5; grant++) {
      write(b, "bill", TestFrames.running(grant));
      assertThat(detects(b)).isFalse();
    }
    assertThat(detects(a)).isTrue();
  }

  @Test
  void a_survivor_detects_the_loss_of_the_last_row_of_a_dead_node() throws Exception {
    TableCopy copy = new TableCopy(database.source());
    write(a, "cart", OLD);
    b.synchronize(memory::forEach, missing -> {});
    assertThat(detects(b)).isFalse();
    copy.promote();
    assertThat(detects(b)).isTrue();
  }

  @Test
  void a_lost_deletion_is_repeated_or_detected() throws Exception {
    write(a, "cart", OLD);
    write(a, "bill", OLD);
    assertThat(detects(a)).isFalse();
    TableCopy copy = new TableCopy(database.source());
    remove(a, "cart");
    copy.promote();
    a.checkForLoss(memory::get);
    assertThat(open().entries()).containsOnlyKeys("bill");

    copy = new TableCopy(database.source());
    remove(a, "bill");
    assertThat(detects(a)).isFalse();
    copy.promote();
    assertThat(detects(a)).isTrue();
  }

  @Test
  void neither_newer_rows_nor_purges_nor_many_restarts_of_other_nodes_are_a_loss()
      throws Exception {
    write(a, "cart", OLD);
    write(a, "bill", OLD);
    write(b, "cart", NEW);
    remove(b, "bill");
    assertThat(detects(a)).isFalse();
    for (int restart = 0; restart < 70; restart++) {
      open();
    }
    write(a, "bill", NEW);
    assertThat(detects(a)).isFalse();
    assertThat(detects(b)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {TombstoneHorizon.NAME, TombstoneHorizon.RESIDENT_NAME})
  void rows_that_were_purged_while_their_writer_was_cut_off_are_no_loss(String horizon)
      throws Exception {
    List<String> keys = List.of("cart", "bill", RegistryKey.stateOf("cart"));
    for (String key : keys) {
      write(a, key, OLD);
    }
    Version until = TestEntries.written(10, 0);
    write(b, RegistryKey.stateOf(horizon), EntryCodec.of(new TombstoneHorizon(until).entry(until)));
    b.write(keys.stream().map(key -> new EntryChange(key, OLD, true)).toList());

    write(a, "bill", TestFrames.stopped(9));
    assertThat(detects(a)).isFalse();

    TableCopy copy = new TableCopy(database.source());
    write(a, "cart", NEW);
    copy.promote();
    assertThat(detects(a)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {TombstoneHorizon.NAME, TombstoneHorizon.RESIDENT_NAME})
  void a_synchronization_that_a_purge_overtakes_brings_no_remains_back(String horizon)
      throws Exception {
    Version until = TestEntries.written(10, 0);
    write(b, RegistryKey.stateOf(horizon), EntryCodec.of(new TombstoneHorizon(until).entry(until)));
    write(b, "outdated", TestFrames.running(8));
    Map.of("purged", 9, "outdated", 9, "recent", 11).forEach((name, grant) -> {
      Version version = TestEntries.written(grant, 1);
      memory.put(
          name,
          EntryCodec.of(new ChildEntry(
              new DesiredState.Ended(UUID.randomUUID(), true), version, version, null)));
    });
    memory.put(
        RegistryKey.stateOf("purged"),
        EntryCodec.of(DeletionMark.of(UUID.randomUUID(), TestEntries.written(9, 2))));
    memory.put(RegistryKey.stateOf("living"), TestEntries.state(9, 1, new byte[] {1}));
    memory.put("permanent", EntryCodec.of(TestEntries.ended(9, 1)));
    List<String> missing = new ArrayList<>();

    a.synchronize(memory::forEach, change -> missing.add(change.key()));

    assertThat(missing)
        .containsExactlyInAnyOrder(
            "outdated", "recent", "permanent", RegistryKey.stateOf("living"));
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,true"})
  void a_node_that_has_missed_a_purge_writes_only_the_rows_of_living_children(
      boolean refuses, boolean resident) throws Exception {
    StoreBackend stale = open(new FailurePolicy(refuses, SOON, SOON)).backend();
    Version until = TestEntries.written(10, 0);
    write(
        b,
        RegistryKey.stateOf(resident ? TombstoneHorizon.RESIDENT_NAME : TombstoneHorizon.NAME),
        EntryCodec.of(new TombstoneHorizon(until).entry(until)));
    write(b, "rewritten", EntryCodec.of(TestEntries.rewritten(TestEntries.started(9, 2), 10)));
    Map<String, ChildEntry> known = Map.of(
        "purged", TestEntries.started(9, 1),
        "rewritten", TestEntries.started(9, 2),
        "recent", TestEntries.rewritten(TestEntries.started(9, 3), 10),
        "declared", TestEntries.active("declared", 9),
        "passivated", TestEntries.passivated(9, PendingWork.NEVER));
    known.forEach((name, entry) -> {
      memory.put(name, EntryCodec.of(entry));
      memory.put(RegistryKey.stateOf(name), TestEntries.state(9, 2, new byte[] {1}));
    });
    List<String> missing = new ArrayList<>();

    stale.synchronize(LocalEntries.of(List.of(memory)), change -> missing.add(change.key()));

    // Unless the table is an archive, the second horizon says nothing about a passivated child.
    List<String> living = resident && !refuses
        ? List.of("recent", "declared", "passivated")
        : List.of("recent", "declared");
    List<String> expected = new ArrayList<>(living);
    living.forEach(name -> expected.add(RegistryKey.stateOf(name)));
    expected.add(RegistryKey.stateOf("rewritten"));
    assertThat(missing).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void the_lost_state_of_an_archived_child_is_written_again_after_a_purge() throws Exception {
    StoreBackend strict = open(new FailurePolicy(true, SOON, SOON)).backend();
    Version until = TestEntries.written(10, 0);
    write(b, "cart", EntryCodec.of(TestEntries.passivated(9, PendingWork.NEVER)));
    write(
        b,
        RegistryKey.stateOf(TombstoneHorizon.RESIDENT_NAME),
        EntryCodec.of(new TombstoneHorizon(until).entry(until)));
    memory.put(RegistryKey.stateOf("cart"), TestEntries.state(9, 2, new byte[] {1}));
    List<String> missing = new ArrayList<>();

    strict.synchronize(LocalEntries.of(List.of(memory)), change -> missing.add(change.key()));

    assertThat(missing).containsExactly(RegistryKey.stateOf("cart"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_page_that_a_synchronization_has_written_back_is_deleted_again(boolean sameNode)
      throws Exception {
    StoreBackend synchronizing = sameNode ? a : b;
    write(a, PAGE, OLD);
    Map<String, byte[]> beforeDeletion = Map.copyOf(memory);
    remove(a, PAGE);
    assertThat(detects(a)).isFalse();
    List<EntryChange> missing = new ArrayList<>();
    synchronizing.synchronize(beforeDeletion::forEach, missing::add);
    synchronizing.write(missing);
    assertThat(open().entries()).containsOnlyKeys(PAGE);

    checkUntilPagesAreVerified();

    assertThat(open().entries()).isEmpty();
  }

  /** The data grid lacks the page of an archived child, as it lacks a deleted one. */
  @Test
  void the_page_of_the_next_child_with_the_name_stays() throws Exception {
    write(a, PAGE, OLD);
    remove(a, PAGE);
    b.write(List.of(EntryChange.write(PAGE, NEW)));

    checkUntilPagesAreVerified();

    assertThat(open().entries()).containsOnlyKeys(PAGE);
  }

  @Test
  void a_deleted_page_that_is_in_the_data_grid_again_stays() throws Exception {
    write(a, PAGE, OLD);
    remove(a, PAGE);
    write(b, PAGE, OLD);

    checkUntilPagesAreVerified();

    assertThat(open().entries()).containsOnlyKeys(PAGE);
  }

  private void checkUntilPagesAreVerified() throws Exception {
    for (int check = 0; check < 30; check++) {
      assertThat(detects(a)).isFalse();
    }
  }

  private boolean detects(StoreBackend node) throws Exception {
    node.checkForLoss(memory::get);
    return node.hasRolledBack();
  }

  private void write(StoreBackend node, String key, byte[] entry) throws Exception {
    memory.put(key, entry);
    node.write(List.of(EntryChange.write(key, entry)));
  }

  private void remove(StoreBackend node, String key) throws Exception {
    node.write(List.of(new EntryChange(key, memory.remove(key), true)));
  }

  private StoreLocation.Opened open() {
    return open(FailurePolicy.DEFAULT);
  }

  private StoreLocation.Opened open(FailurePolicy policy) {
    DatabaseLocation location =
        new DatabaseLocation(database::source, new Origin("shop", 64), true);
    location.indexBy(key -> 0);
    return location.open("node", policy, new SpillFile(Path.of("unused")));
  }
}
