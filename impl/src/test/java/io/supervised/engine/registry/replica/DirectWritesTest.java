package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.replica.SimulatedOwners.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectWritesTest {
  private static final String CHILD = "order/\ud800";
  private static final String KEY = RegistryKey.stateOf(CHILD);
  private static final byte[] STATE = TestEntries.state(5, 2, new byte[] {1});

  private final SimulatedOwners grid = new SimulatedOwners();
  private final List<Boolean> outcomes = new ArrayList<>();

  private void write(byte[] state) {
    assertThat(grid.holder().writes.write(KEY, state, outcomes::add)).isTrue();
  }

  @Test
  void a_reply_does_not_send_the_writes_that_are_held_back() {
    Owner other = grid.owners.get(1);
    List<Runnable> flushes = new ArrayList<>();
    Batch.within(
        flushes::add, () -> other.writes.write(RegistryKey.stateOf("cart"), STATE, outcomes::add));

    write(STATE);
    grid.deliverAll();
    assertThat(grid.holder().entries).containsOnlyKeys(KEY);

    flushes.forEach(Runnable::run);
    grid.deliverAll();
    assertThat(outcomes).containsExactly(true, true);
  }

  @Test
  void a_write_is_confirmed_once_all_owners_have_journaled_it() {
    Owner slow = grid.owners.get(2);
    slow.journalIsSlow = true;
    write(STATE);
    grid.deliverAll();
    assertThat(outcomes).isEmpty();

    slow.unjournaled.remove().run();
    grid.deliverAll();
    assertThat(outcomes).containsExactly(true);
    assertThat(grid.owners)
        .allSatisfy(owner -> assertThat(owner.entries.get(KEY)).isEqualTo(STATE));
  }

  @Test
  void an_entry_with_its_state_is_confirmed_once_both_are_journaled() {
    byte[] entry = EntryCodec.of(TestEntries.started(5, 1));
    Owner slow = grid.owners.get(2);
    slow.journalIsSlow = true;
    grid.holder().writes.writeWithState(CHILD, entry, STATE, outcomes::add);
    assertThat(grid.network).hasSize(2);
    grid.deliverAll();

    slow.unjournaled.remove().run();
    grid.deliverAll();
    assertThat(outcomes).isEmpty();

    slow.unjournaled.remove().run();
    grid.deliverAll();
    assertThat(outcomes).containsExactly(true);
    assertThat(grid.owners)
        .allSatisfy(owner ->
            assertThat(owner.entries).containsEntry(CHILD, entry).containsEntry(KEY, STATE));
  }

  @Test
  void an_owner_that_refuses_an_entry_does_not_take_its_state() {
    Owner ahead = grid.owners.get(1);
    ahead.entries.put(CHILD, EntryCodec.of(TestEntries.started(9, 1)));

    grid.holder()
        .writes
        .writeWithState(CHILD, EntryCodec.of(TestEntries.started(5, 1)), STATE, outcomes::add);
    grid.deliverAll();

    assertThat(outcomes).containsExactly(false);
    assertThat(ahead.entries).doesNotContainKey(KEY);
  }

  @Test
  void a_confirmed_write_is_part_of_a_state_transfer_that_begins_at_any_step() {
    assertThat(stepsThatLoseAWrite(false)).isEmpty();
  }

  @Test
  void an_owner_that_checks_its_topology_only_before_the_write_loses_it() {
    assertThat(stepsThatLoseAWrite(true)).isNotEmpty();
  }

  /** Lets each owner begin a transfer before each step of a write, or after the last. */
  private static List<String> stepsThatLoseAWrite(boolean mutant) {
    List<String> lost = new ArrayList<>();
    for (int source = 0; source < SimulatedOwners.IDS.size(); source++) {
      boolean interrupted = true;
      for (int step = 0; interrupted; step++) {
        SimulatedOwners run = new SimulatedOwners();
        Owner sender = run.owners.get(source);
        AtomicInteger stepsLeft = new AtomicInteger(step);
        Map<String, byte[]> transferred = new HashMap<>();
        AtomicBoolean confirmed = new AtomicBoolean();
        run.checksOnlyBefore = mutant;
        run.onStep = () -> {
          if (stepsLeft.getAndDecrement() == 0) {
            transferred.putAll(sender.transfer());
          }
        };
        run.holder().writes.write(KEY, STATE, confirmed::set);
        run.deliverAll();
        interrupted = stepsLeft.get() < 0;
        assertThat(interrupted || confirmed.get()).isTrue();
        if (interrupted && confirmed.get() && !transferred.containsKey(KEY)) {
          lost.add("owner " + source + ", step " + step);
        }
      }
    }
    return lost;
  }

  @Test
  void an_owner_in_another_topology_does_not_apply_the_write() {
    Owner other = grid.owners.get(1);
    other.topology =
        new DirectWrites.Topology(2, SimulatedOwners.IDS, key -> SimulatedOwners.IDS, true);
    write(STATE);
    grid.deliverAll();
    assertThat(outcomes).containsExactly(false);
    assertThat(other.entries).isEmpty();
  }

  @Test
  void an_owner_refuses_the_state_of_a_previous_holder() {
    byte[] newer = TestEntries.state(6, 1, new byte[] {2});
    grid.owners.get(1).entries.put(KEY, newer);
    write(STATE);
    grid.deliverAll();
    assertThat(outcomes).containsExactly(false);
    assertThat(grid.owners.get(1).entries.get(KEY)).isEqualTo(newer);
  }

  @Test
  void an_owner_refuses_a_state_once_a_later_holder_has_started_the_child() {
    grid.owners.get(1).entries.put(CHILD, EntryCodec.of(TestEntries.active("order", 6)));
    write(STATE);
    grid.deliverAll();
    assertThat(outcomes).containsExactly(false);
    assertThat(grid.owners.get(1).entries).doesNotContainKey(KEY);
  }

  @Test
  void a_leaving_owner_confirms_nothing() {
    grid.owners.get(1).writes.close();
    write(STATE);
    grid.deliverAll();
    assertThat(outcomes).containsExactly(false);
  }

  @Test
  void a_write_is_not_given_up_while_its_owner_answers_earlier_ones() {
    Owner slow = grid.owners.get(2);
    slow.journalIsSlow = true;
    for (int write = 0; write < 4; write++) {
      write(STATE);
    }
    grid.deliverAll();

    for (int sweep = 0; sweep < 3; sweep++) {
      slow.unjournaled.remove().run();
      grid.deliverAll();
      grid.timers.remove().run();
    }
    assertThat(outcomes).containsExactly(true, true, true);
  }

  @Test
  void a_write_waits_for_a_silent_owner_while_the_topology_is_unchanged() {
    write(STATE);
    for (int sweep = 0; sweep < 30; sweep++) {
      grid.timers.remove().run();
    }
    assertThat(outcomes).isEmpty();

    grid.deliverAll();
    assertThat(outcomes).containsExactly(true);
  }

  @Test
  void a_lost_write_ends_with_the_second_sweep_or_a_topology_change() {
    write(STATE);
    grid.network.clear();
    for (int sweep = 0; sweep < 2; sweep++) {
      grid.timers.remove().run();
      grid.deliverAll();
    }
    write(STATE);
    grid.holder().writes.topologyChanged();
    assertThat(outcomes).as("a late notice of the present topology").containsExactly(false);

    grid.holder().topology = withoutTheLastOwner();
    grid.holder().writes.topologyChanged();
    grid.deliverAll();
    assertThat(outcomes).containsExactly(false, false);
  }

  @Test
  void a_write_skips_an_unreachable_owner_but_a_removal_fails() {
    grid.holder().topology = withoutTheLastOwner();

    write(STATE);
    grid.deliverAll();
    CompletionStage<Boolean> removal = grid.holder().writes.remove(KEY, STATE);
    grid.deliverAll();

    assertThat(outcomes).containsExactly(true);
    assertThat(removal).isCompletedExceptionally();
    assertThat(grid.owners)
        .map(owner -> owner.entries.containsKey(KEY))
        .containsExactly(true, true, false);
  }

  @Test
  void a_write_without_a_reachable_owner_is_not_sent() {
    grid.holder().topology =
        new DirectWrites.Topology(1, List.of(grid.holder().id), key -> List.of(), false);

    assertThat(grid.holder().writes.write(KEY, STATE, outcomes::add)).isFalse();
    assertThat(outcomes).isEmpty();
  }

  private static DirectWrites.Topology withoutTheLastOwner() {
    List<UUID> reachable = SimulatedOwners.IDS.subList(0, 2);
    return new DirectWrites.Topology(1, reachable, key -> reachable, false);
  }

  @Test
  void a_large_state_is_sent_as_a_delta_that_needs_the_same_base() {
    byte[] content = new byte[100_000];
    new Random(1).nextBytes(content);
    write(TestEntries.state(5, 1, content.clone()));
    grid.deliverAll();

    grid.bytesSent = 0;
    content[500]++;
    byte[] changed = TestEntries.state(5, 2, content.clone());
    write(changed);
    grid.deliverAll();
    assertThat(grid.bytesSent).isLessThan(1_000);
    assertThat(grid.owners)
        .allSatisfy(owner -> assertThat(owner.entries.get(KEY)).isEqualTo(changed));

    grid.owners.get(2).entries.put(KEY, STATE);
    write(TestEntries.state(5, 3, content));
    grid.deliverAll();
    assertThat(outcomes).containsExactly(true, true, false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_removal_and_a_newer_write_have_the_same_result_in_either_order(boolean removalFirst) {
    byte[] newer = TestEntries.state(6, 1, new byte[] {2});
    write(STATE);
    grid.deliverAll();
    Runnable removal = () -> {
      var _ = grid.owners.get(1).writes.remove(KEY, STATE).thenAccept(outcomes::add);
    };
    List<Runnable> steps = List.of(removal, () -> write(newer));

    for (int step : removalFirst ? List.of(0, 1) : List.of(1, 0)) {
      steps.get(step).run();
      grid.deliverAll();
    }

    assertThat(outcomes).containsExactly(true, true, removalFirst);
    assertThat(grid.owners)
        .allSatisfy(owner -> assertThat(owner.entries.get(KEY)).isEqualTo(newer));
  }

  @Test
  void a_removal_needs_each_owner_and_also_removes_an_older_copy() {
    write(STATE);
    grid.deliverAll();
    Owner lagging = grid.owners.get(2);
    lagging.entries.put(KEY, TestEntries.state(4, 1, new byte[] {0}));
    lagging.topology = null;

    CompletionStage<Boolean> first = grid.holder().writes.remove(KEY, STATE);
    grid.deliverAll();
    assertThat(first).isCompletedExceptionally();
    assertThat(lagging.entries).containsKey(KEY);

    lagging.topology = grid.holder().topology;
    CompletionStage<Boolean> second = grid.holder().writes.remove(KEY, STATE);
    grid.deliverAll();
    assertThat(second).isCompletedWithValue(true);
    assertThat(grid.owners).allSatisfy(owner -> assertThat(owner.entries).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_entry_reaches_the_observers_of_owners_and_of_other_nodes_that_have_any(boolean observes) {
    UUID other = SimulatedOwners.IDS.get(2);
    grid.withoutObservers = observes ? Set.of() : Set.of(other);
    List<UUID> observed = new ArrayList<>();
    for (Owner node : grid.owners) {
      node.topology = new DirectWrites.Topology(
          2, SimulatedOwners.IDS, key -> SimulatedOwners.IDS.subList(0, 2), true);
      node.writes.observe((key, entry) -> observed.add(node.id));
    }

    grid.holder().writes.write(CHILD, EntryCodec.of(TestEntries.active("order", 5)), outcomes::add);
    write(STATE);
    grid.deliverAll();

    assertThat(outcomes).containsExactlyInAnyOrder(true, true);
    assertThat(observed).isEqualTo(SimulatedOwners.IDS.subList(0, observes ? 3 : 2));
    assertThat(grid.owners.get(2).entries).isEmpty();
  }

  @Test
  void the_data_grid_keeps_internal_keys() {
    DirectWrites writes = grid.holder().writes;
    assertThat(writes.covers(CHILD)).isTrue();
    assertThat(writes.covers(RegistryKey.stateOf(TombstoneHorizon.NAME))).isFalse();
  }
}
