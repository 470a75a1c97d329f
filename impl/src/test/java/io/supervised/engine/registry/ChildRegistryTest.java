package io.supervised.engine.registry;

import static io.supervised.engine.registry.TestEntries.active;
import static io.supervised.engine.registry.TestEntries.afterMoves;
import static io.supervised.engine.registry.TestEntries.ended;
import static io.supervised.engine.registry.TestEntries.moved;
import static io.supervised.engine.registry.TestEntries.placed;
import static io.supervised.engine.registry.TestEntries.restarting;
import static io.supervised.engine.registry.TestEntries.rewritten;
import static io.supervised.engine.registry.TestEntries.savedState;
import static io.supervised.engine.registry.TestEntries.started;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.engine.codec.NewerStateException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:state")
class ChildRegistryTest {

  private final ChildRegistry registry = new ChildRegistry("registry-test");
  private final InMemoryReplicatedMap map = new InMemoryReplicatedMap();
  private final RecordingWriteListener listener = new RecordingWriteListener();

  @AfterEach
  void close() {
    registry.close();
  }

  @Test
  void entries_queued_before_open_are_written_after_it() {
    registry.put("x", active("x", 1));
    assertThat(registry.read("x", Consistency.AVAILABLE)).isEmpty();
    registry.open(map, map.targets(), listener);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(registry.read("x", Consistency.AVAILABLE)).contains(active("x", 1)));
  }

  @Test
  void a_direct_write_does_not_overtake_the_queued_entry_of_its_child() {
    registry.open(map, map.targets(), listener);
    map.failures.set(Integer.MAX_VALUE);
    registry.committer().commit("x", ended(1, 1));
    List<String> direct = new CopyOnWriteArrayList<>();
    map.direct = direct;

    registry.committer().commit(RegistryKey.stateOf("x"), TestEntries.savedState(1, 1));
    registry.committer().commit("y", started(1, 1));

    assertThat(direct).containsExactly("y");
    map.failures.set(0);
    await().atMost(SOON).until(() -> map.entries.size() == 3);
    await().atMost(SOON).until(() -> {
      registry.committer().commit("x", started(2, 2));
      return direct.contains("x");
    });
  }

  @Test
  void the_newest_entry_of_a_child_wins() {
    registry.put("x", restarting("x", 1));
    registry.put("x", active("x", 1));
    registry.put("y", active("y", 1));
    registry.put("y", active("y", 2));
    registry.open(map, map.targets(), listener);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(all())
            .containsExactlyInAnyOrder(
                TestEntries.child("x", 1, ChildState.RESTARTING),
                TestEntries.child("y", 2, ChildState.ACTIVE)));
  }

  @Test
  void a_terminated_or_never_activated_child_is_not_listed() {
    registry.open(map, map.targets(), listener);
    registry.put("x", ended(1, 1));
    registry.put("y", started(1, 1));
    await().atMost(SOON).until(() -> map.entries.size() == 2);
    assertThat(all()).isEmpty();
    assertThat(registry.read("y", Consistency.AVAILABLE))
        .hasValueSatisfying(
            entry -> assertThat(entry.desired()).isEqualTo(started(1, 1).desired()));
  }

  @Test
  void a_state_is_found_by_the_key_of_its_child_and_is_not_listed() {
    registry.open(map, map.targets(), listener);
    String placed = RegistryKey.placed(3, "y");
    registry.put(RegistryKey.stateOf("x"), savedState(1, 7));
    registry.put(RegistryKey.stateOf(placed), savedState(1, 8));
    await().atMost(SOON).until(() -> map.entries.size() == 2);
    assertThat(registry.readState("x", Consistency.ACKNOWLEDGED).flatMap(ChildEntry::savedState))
        .map(kept -> kept.state().version())
        .contains(7);
    assertThat(registry.readState(placed, Consistency.ACKNOWLEDGED).flatMap(ChildEntry::savedState))
        .map(kept -> kept.state().version())
        .contains(8);
    assertThat(registry.readState("y", Consistency.ACKNOWLEDGED).flatMap(ChildEntry::savedState))
        .isEmpty();
    List<String> found = new ArrayList<>();
    registry.listings().forEach((key, entry) -> found.add(key));
    assertThat(found).isEmpty();
  }

  @Test
  void a_late_state_write_of_a_previous_holder_is_rejected() {
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 2));
    await().atMost(SOON).until(() -> map.entries.size() == 1);
    registry.put(RegistryKey.stateOf("x"), savedState(1, 7));
    await().atMost(SOON).until(() -> listener.superseded.contains(RegistryKey.stateOf("x")));
    assertThat(listener.supersededBy).containsEntry(RegistryKey.stateOf("x"), active("x", 2));
    assertThat(registry.readState("x", Consistency.ACKNOWLEDGED).flatMap(ChildEntry::savedState))
        .isEmpty();
    registry.put(RegistryKey.stateOf("x"), savedState(2, 8));
    await()
        .atMost(SOON)
        .until(() -> registry
            .readState("x", Consistency.ACKNOWLEDGED)
            .flatMap(ChildEntry::savedState)
            .isPresent());
  }

  @Test
  void a_state_in_a_newer_format_is_not_treated_as_absent() {
    registry.open(map, map.targets(), listener);
    map.entries.put(RegistryKey.stateOf("x"), new byte[] {99, 1, 2, 3});
    assertThatThrownBy(
            () -> registry.readState("x", Consistency.ACKNOWLEDGED).flatMap(ChildEntry::savedState))
        .isInstanceOf(NewerStateException.class)
        .hasMessageContaining("SUPV00371");
  }

  @Test
  void a_write_over_an_entry_in_a_newer_format_is_dropped_and_reported() {
    registry.open(map, map.targets(), listener);
    byte[] newer = {99, 1, 2, 3};
    map.entries.put("x", newer);
    registry.put("x", active("x", 1));
    await().atMost(SOON).until(() -> listener.superseded.contains("x"));
    assertThat(listener.supersededBy).containsEntry("x", ChildEntry.unreadable());
    assertThat(map.entries).containsEntry("x", newer);
    registry.put("x", ChildEntry.unreadable());
    registry.put("y", active("y", 1));
    await().atMost(SOON).until(() -> map.entries.containsKey("y"));
    assertThat(map.entries).containsEntry("x", newer);
  }

  @Test
  void an_entry_in_a_newer_format_is_visible_only_to_the_holder_of_its_segment() {
    registry.open(map, map.targets(), listener);
    map.entries.put("x", new byte[] {99, 1, 2, 3});
    assertThat(registry.listings().in(1, List.of()))
        .containsExactly(Map.entry("x", ChildEntry.unreadable()));
    assertThat(registry.read("x", Consistency.IN_SYNC)).contains(ChildEntry.unreadable());
    assertThat(registry.read("x", Consistency.AVAILABLE)).isEmpty();
    assertThat(registry.locate("x").entry()).isEmpty();
  }

  @Test
  void an_out_of_memory_error_fails_only_the_current_attempt() {
    map.outOfMemory = true;
    registry.put("x", active("x", 1));
    registry.put("y", active("y", 1));
    registry.open(map, map.targets(), listener);
    await().atMost(SOON).until(() -> map.entries.size() == 2);
  }

  @Test
  void a_listener_that_fails_is_notified_again() {
    listener.outOfMemory.set(true);
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 1));
    await().atMost(SOON).until(() -> listener.written.size() == 1);
    assertThat(listener.outOfMemory).isFalse();
  }

  @Test
  void a_failed_write_is_retried() {
    map.failures.set(2);
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 1));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(registry.read("x", Consistency.AVAILABLE)).contains(active("x", 1)));
    assertThat(map.failures).hasValue(0);
  }

  @Test
  void a_lookup_follows_a_name_to_its_latest_segment() {
    registry.open(map, map.targets(), listener);
    ChildEntry last = afterMoves(2, started(1, 1));
    registry.put("x", afterMoves(1, placed(1, 70))); // the later move is not recorded here yet
    registry.put(RegistryKey.placed(70, "x"), afterMoves(2, placed(2, 80)));
    registry.put(RegistryKey.placed(80, "x"), last);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(registry.locate("x").entry()).contains(last));
    assertThat(registry.locate("x").segment()).hasValue(80);
  }

  @Test
  void a_moving_name_stays_in_the_source_segment_until_it_arrives() {
    registry.open(map, map.targets(), listener);
    ChildEntry leaving = afterMoves(2, moved(5, 70));
    registry.put("x", leaving);
    registry.put(
        RegistryKey.placed(70, "x"), afterMoves(1, placed(1, 80))); // from an earlier placement
    await().atMost(SOON).until(() -> map.entries.size() == 2);
    assertThat(registry.locate("x").entry()).contains(leaving);
    assertThat(registry.locate("x").segment()).isEmpty();
    registry.put(RegistryKey.placed(70, "x"), afterMoves(2, started(2, 1)));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(registry.locate("x").segment()).hasValue(70));
  }

  @Test
  void a_late_write_of_a_previous_holder_has_no_effect_and_is_reported_as_superseded() {
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 2));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(registry.read("x", Consistency.AVAILABLE)).contains(active("x", 2)));
    registry.put("x", restarting("x", 1));
    await().atMost(SOON).until(() -> listener.superseded.contains("x"));
    assertThat(registry.read("x", Consistency.AVAILABLE)).contains(active("x", 2));
  }

  @Test
  void a_newer_write_does_not_undo_a_newer_decision() {
    registry.open(map, map.targets(), listener);
    registry.put("x", ended(2, 7));
    await().atMost(SOON).until(() -> map.entries.containsKey("x"));
    registry.put("x", rewritten(started(1, 5), 4));
    await().atMost(SOON).until(() -> listener.superseded.contains("x"));
    assertThat(registry.read("x", Consistency.AVAILABLE)).contains(ended(2, 7));
  }

  @Test
  void the_listener_receives_the_grid_views_before_and_after_a_write() {
    registry.open(map, map.targets(), listener);
    map.topology.set(3);
    map.afterNextRead = () -> map.topology.set(4);
    registry.put("x", active("x", 1));
    await().atMost(SOON).until(() -> !listener.written.isEmpty());
    assertThat(listener.written).containsExactly("x " + active("x", 1).written() + " 3 4");
  }

  @Test
  void accumulated_entries_are_written_as_a_batch() {
    List<String> names =
        IntStream.range(0, 20).mapToObj(number -> "x-" + number).toList();
    names.forEach(name -> registry.put(name, active(name, 1)));
    registry.open(map, map.targets(), listener);
    await().atMost(SOON).until(() -> listener.written.size() == names.size());
    assertThat(map.batchSizes).containsExactly(names.size());
    assertThat(map.entries.keySet()).containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void the_entries_of_a_failed_batch_are_written_individually() {
    map.failures.set(1);
    List<String> names =
        IntStream.range(0, 20).mapToObj(number -> "x-" + number).toList();
    names.forEach(name -> registry.put(name, active(name, 1)));
    registry.open(map, map.targets(), listener);
    await().atMost(SOON).until(() -> listener.written.size() == names.size());
    assertThat(map.batchSizes).isEmpty();
    assertThat(map.entries.keySet()).containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void a_blocked_batch_delays_later_writes_only_briefly() {
    map.batchGate = new CountDownLatch(1);
    List<String> names =
        IntStream.range(0, 20).mapToObj(number -> "x-" + number).toList();
    names.forEach(name -> registry.put(name, active(name, 1)));
    registry.open(map, map.targets(), listener);
    await().atMost(SOON).until(() -> map.batchStarted);
    registry.put("x-1", active("x-1", 2));
    names.forEach(name -> registry.put("next-" + name, active("next-" + name, 1)));
    await().atMost(SOON).until(() -> listener.written.size() == names.size() + 1);
    assertThat(map.entries).containsKeys("x-1", "next-x-19").doesNotContainKey("x-0");
    map.batchGate.countDown();
    await().atMost(SOON).until(() -> map.entries.containsKey("x-0"));
    assertThat(registry.read("x-1", Consistency.AVAILABLE)).contains(active("x-1", 2));
  }

  @Test
  void an_older_entry_in_a_batch_is_rejected_and_reported() {
    map.entries.put("x-3", EntryCodec.of(active("x-3", 2)));
    for (int number = 0; number < 20; number++) {
      registry.put("x-" + number, active("x-" + number, 1));
    }
    registry.open(map, map.targets(), listener);
    await().atMost(SOON).until(() -> listener.written.size() == 19);
    await().atMost(SOON).until(() -> listener.superseded.contains("x-3"));
    assertThat(registry.read("x-3", Consistency.AVAILABLE)).contains(active("x-3", 2));
  }

  @Test
  void a_write_is_retried_if_the_entry_changes_after_it_was_read() {
    map.afterNextRead = () -> map.entries.put("x", EntryCodec.of(active("x", 2)));
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 3));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(registry.read("x", Consistency.AVAILABLE)).contains(active("x", 3)));
  }

  @Test
  void a_write_succeeds_although_the_local_copy_is_stale() {
    map.entries.put("x", EntryCodec.of(active("x", 2)));
    map.outdated.put("x", EntryCodec.of(active("x", 1)));
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 3));
    await().atMost(SOON).until(() -> !listener.written.isEmpty());
    assertThat(map.entries).containsEntry("x", EntryCodec.of(active("x", 3)));
  }

  @Test
  void an_older_write_is_rejected_although_the_local_copy_is_stale() {
    map.entries.put("x", EntryCodec.of(active("x", 3)));
    map.outdated.put("x", EntryCodec.of(active("x", 1)));
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 2));
    await().atMost(SOON).until(() -> listener.superseded.contains("x"));
    assertThat(map.entries).containsEntry("x", EntryCodec.of(active("x", 3)));
  }

  @Test
  void an_entry_in_a_newer_format_is_neither_overwritten_nor_misread() {
    byte[] frame = EntryCodec.of(active("x", 1));
    frame[0]++;
    map.entries.put("x", frame);
    registry.open(map, map.targets(), listener);
    registry.put("x", active("x", 2));
    registry.put("y", active("y", 1));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(registry.read("y", Consistency.AVAILABLE)).isPresent());
    assertThat(map.entries.get("x")).isEqualTo(frame);
    assertThat(registry.read("x", Consistency.AVAILABLE)).isEmpty();
    assertThat(all()).extracting(ChildInfo::name).containsExactly("y");
  }

  @Test
  void an_unknown_kind_of_desired_state_is_ignored_and_not_treated_as_damage() {
    byte[] frame = EntryCodec.of(active("x", 1));
    frame[TestFrames.DESIRED_STATE_OFFSET] = 99;
    map.entries.put("x", frame);
    registry.open(map, map.targets(), listener);
    assertThat(registry.read("x", Consistency.AVAILABLE)).isEmpty();
    assertThat(all()).isEmpty();
  }

  @Test
  void a_watcher_is_not_notified_of_placement_entries() {
    registry.open(map, map.targets(), listener);
    List<String> events = new ArrayList<>();
    registry.watch(
        "x"::equals,
        (name, child) -> events.add(name + " "
            + child.child().map(ChildInfo::state).map(Object::toString).orElse("ended")));
    ReplicatedMap.Observer observer = map.observers.get(0);
    observer.written("x", EntryCodec.of(TestEntries.placed(1, 70)));
    observer.written("y", EntryCodec.of(active("y", 1)));
    observer.written(RegistryKey.placed(70, "x"), EntryCodec.of(active("x", 1)));
    observer.written("x", EntryCodec.of(TestEntries.placed(2, 70)));
    observer.written(RegistryKey.placed(70, "x"), EntryCodec.of(ended(3, 1)));
    assertThat(events).containsExactly("x ACTIVE", "x ended");
  }

  @Test
  void a_state_records_whether_it_descends_from_another_one() {
    byte[] older = TestFrames.savedStateIn(5, 3);
    assertThat(EntryCodec.discardedBy(TestFrames.savedStateIn(9, 3), "x", older))
        .isEmpty();
    assertThat(EntryCodec.discardedBy(TestFrames.savedStateIn(9, 5), "x", older))
        .isEmpty();
    assertThat(EntryCodec.discardedBy(TestFrames.savedStateIn(9, 8), "x", older))
        .isPresent();
  }

  @Test
  void a_state_of_a_previous_version_counts_as_descending_from_every_state() {
    byte[] frame = TestFrames.savedStateIn(9, 8);
    byte[] previous = Arrays.copyOf(frame, frame.length - TestFrames.LINEAGE_BYTES);
    assertThat(EntryCodec.discardedBy(previous, "x", TestFrames.savedStateIn(5, 3)))
        .isEmpty();
    assertThat(EntryCodec.discardedBy(frame, "x", previous)).isEmpty();
    assertThat(EntryCodec.discardedBy(TestFrames.savedStateIn(10, 10), "x", previous))
        .isPresent();
  }

  private List<ChildInfo> all() {
    List<ChildInfo> all = new ArrayList<>();
    registry.listings().forEach((key, entry) -> entry.child().ifPresent(all::add));
    return all;
  }
}
