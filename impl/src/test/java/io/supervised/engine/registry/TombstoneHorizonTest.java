package io.supervised.engine.registry;

import static io.supervised.engine.registry.TestEntries.active;
import static io.supervised.engine.registry.TestEntries.savedState;
import static io.supervised.engine.registry.TestEntries.started;
import static io.supervised.engine.registry.TestEntries.written;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.thread.Waits;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The horizon hides the names that a segment has purged. */
@Tag("proves:state")
class TombstoneHorizonTest {

  private final ChildRegistry registry = new ChildRegistry("horizon-test");
  private final InMemoryReplicatedMap map = new InMemoryReplicatedMap();
  private final TombstoneHorizon horizon = new TombstoneHorizon(written(2, 1));

  @AfterEach
  void close() {
    registry.close();
  }

  private void put(String key, ChildEntry entry) {
    map.entries.put(key, EntryCodec.of(entry));
  }

  @Test
  void the_horizon_is_stored_in_the_registry_but_not_listed() {
    registry.open(map, map.targets(), new RecordingWriteListener());
    assertThat(registry.horizon(name -> name)).isEqualTo(TombstoneHorizon.NONE);
    registry.put(RegistryKey.stateOf(TombstoneHorizon.NAME), horizon.entry(written(3, 1)));
    await().atMost(SOON).until(() -> registry.horizon(name -> name).equals(horizon));
    assertThat(registry.listings().in(0, List.of())).isEmpty();
  }

  @Test
  void the_horizon_hides_only_names_that_users_started_before_it() {
    assertThat(horizon.hides(started(1, 7))).isTrue();
    assertThat(horizon.hides(started(2, 7))).isFalse();
    assertThat(horizon.hides(active("declared", 1))).isFalse();
    assertThat(horizon.hides(TestEntries.ended(1, 7))).isFalse();
    assertThat(horizon.hides(TestEntries.placed(1, 3))).isFalse();
  }

  @Test
  void a_purge_removes_hidden_entries_with_their_states_and_keeps_later_ones() throws Exception {
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), savedState(1, 1));
    put("new", started(2, 8));
    put(RegistryKey.stateOf("new"), savedState(1, 1));
    registry.open(map, map.targets(), new RecordingWriteListener());
    assertThat(purge("old", "new", "unknown")).isEmpty();
    assertThat(map.entries).containsOnlyKeys("new", RegistryKey.stateOf("new"));
  }

  @Test
  void a_purge_removes_a_state_that_was_emptied_after_the_horizon() throws Exception {
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), DeletionMark.of(UUID.randomUUID(), written(3, 1)));
    registry.open(map, map.targets(), new RecordingWriteListener());
    assertThat(purge("old")).isEmpty();
    assertThat(map.entries).isEmpty();
  }

  @Test
  void the_next_holder_completes_a_purge_that_was_cut_short() throws Exception {
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), DeletionMark.of(UUID.randomUUID(), written(1, 2)));
    registry.open(map, map.targets(), new RecordingWriteListener());
    map.unremovable.add(RegistryKey.stateOf("old"));
    assertThat(purge("old")).containsExactly("old");
    map.unremovable.clear();
    assertThat(purge("old")).isEmpty();
    assertThat(map.entries).isEmpty();
  }

  @Test
  void a_repeated_purge_removes_a_state_that_a_repair_has_brought_back() throws Exception {
    ChildEntry mark = DeletionMark.of(UUID.randomUUID(), written(1, 2));
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), mark);
    registry.open(map, map.targets(), new RecordingWriteListener());
    map.unremovable.add("old");
    assertThat(purge("old")).containsExactly("old");

    put(RegistryKey.stateOf("old"), mark);
    map.unremovable.clear();

    assertThat(purge("old")).isEmpty();
    assertThat(map.entries).isEmpty();
  }

  @Test
  void an_entry_stays_until_a_state_that_was_written_during_the_purge_is_gone() throws Exception {
    put("old", started(1, 7));
    put(RegistryKey.stateOf("old"), DeletionMark.of(UUID.randomUUID(), written(1, 2)));
    registry.open(map, map.targets(), new RecordingWriteListener());
    map.afterNextRead =
        () -> put(RegistryKey.stateOf("old"), DeletionMark.of(UUID.randomUUID(), written(1, 3)));

    assertThat(purge("old")).containsExactly("old");
    assertThat(purge("old")).isEmpty();
    assertThat(map.entries).isEmpty();
  }

  @Test
  void a_state_that_has_outlasted_its_entry_is_purged_under_its_own_key() throws Exception {
    String stateKey = RegistryKey.stateOf("old");
    put("old", started(1, 7));
    map.entries.put(stateKey, TestEntries.state(1, 2, new byte[] {5}));
    registry.open(map, map.targets(), new RecordingWriteListener());
    map.unremovable.add(stateKey);
    assertThat(purge("old")).containsExactly(stateKey);

    map.unremovable.clear();

    assertThat(purge(stateKey)).isEmpty();
    assertThat(map.entries).isEmpty();
  }

  @Test
  void a_repeated_purge_keeps_a_child_that_has_taken_the_name_meanwhile() throws Exception {
    String stateKey = RegistryKey.stateOf("old");
    put("old", started(2, 8));
    put(stateKey, savedState(2, 1));
    registry.open(map, map.targets(), new RecordingWriteListener());

    assertThat(purge("old", stateKey)).isEmpty();
    assertThat(map.entries).containsOnlyKeys("old", stateKey);
  }

  private List<String> purge(String... keys) throws InterruptedException {
    return Waits.join(registry.purge(List.of(keys), horizon));
  }
}
