package io.supervised.engine.node.recovery;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Token;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.StateDiscarded;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.InMemoryReplicatedMap;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.WriteListener;
import io.supervised.engine.testing.LogCapture;
import io.supervised.event.StateEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detects states that the cluster has replaced with newer ones that do not descend from them. */
@Tag("proves:state")
class DiscardedStateDetectorTest {

  private static final NodeId SELF = new NodeId(new UUID(0, 7));
  private static final NodeId OTHER = new NodeId(new UUID(0, 8));
  private static final NodeId NEWCOMER = new NodeId(new UUID(0, 9));

  private final LogCapture log = new LogCapture();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<StateEvent> received = new CopyOnWriteArrayList<>();
  private final EventDispatcher events = new EventDispatcher(
      event -> received.add(((StateDiscarded) event).state()),
      "discarded-states-test",
      DiscardedStateDetectorTest.class.getClassLoader(),
      System::nanoTime);
  private final Codec codec = new Codec(
      AllowList.of(List.of(Purse.class), List.of()),
      List.of(),
      DiscardedStateDetectorTest.class.getClassLoader(),
      100_000,
      NoReferences.INSTANCE);
  private final Map<String, byte[]> grid = new HashMap<>();
  private final DiscardedStateDetector states = new DiscardedStateDetector(
      new InMemory(), Map.of("purse", bean()), codec, events, (millis, task) -> timers.add(task));
  private final PartitionSnapshot partition = new PartitionSnapshot(
      this::read, Integer.MAX_VALUE, states::watch, (millis, task) -> timers.add(task));
  private boolean readable = true;
  private Set<String> purged = Set.of();
  private OptionalLong oldestAdmission = OptionalLong.of(9);

  private final class InMemory implements DiscardedStateDetector.Grid {

    @Override
    public byte @Nullable [] state(String key) {
      return grid.get(key);
    }

    @Override
    public boolean hasPurgedSince(String key, byte[] state) {
      return purged.contains(RegistryKey.childOf(key));
    }

    @Override
    public OptionalLong oldestAdmission() {
      return oldestAdmission;
    }

    @Override
    public Optional<String> beanOf(String child) {
      return Optional.of(child.startsWith("purse") ? "purse" : "gone");
    }
  }

  private static final class IgnoredWrites implements WriteListener {
    @Override
    public void written(String key, Version version, GridView before, GridView after) {}

    @Override
    public void superseded(String key, Version version, ChildEntry by) {}
  }

  static class Purse {
    @Keep
    int coins;
  }

  private static SupervisedBean bean() {
    return BeanBuilder.from(SupervisedBean.of("purse", Purse.class, self -> {
          throw new IllegalStateException("nobody starts one here");
        }))
        .withState(
            StateRules.of(Purse.class, Durability.EACH_CALL, Duration.ofSeconds(1), 2, List.of())
                .orElseThrow())
        .build();
  }

  @AfterEach
  void close() {
    events.close();
    log.close();
  }

  @Test
  void a_local_write_during_the_partition_is_not_mistaken_for_a_state_of_the_other_nodes() {
    saveState("purse-1", 7, 5, 3);
    rejoin();
    saveState("purse-1", 8, 5, 3);
    timers.remove().run();
    saveState("purse-1", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(received)
            .containsExactly(new StateEvent("purse-1", "purse", Map.of("coins", 8), 2)));
  }

  @Test
  void states_that_the_other_nodes_started_without_are_reported_when_the_node_rejoins() {
    saveState("purse-1", 7, 5, 3);
    saveState("purse-2", 8, 5, 3);
    saveState("purse-3", 9, 5, 3);
    rejoin();
    saveState("purse-1", 1, 9, 9);
    saveState("purse-2", 9, 9, 3);
    timers.remove().run();
    assertThat(log.with("SUPV00066"))
        .singleElement()
        .asString()
        .contains("1 children", "[purse-1]");
    saveState("purse-3", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(received)
            .containsExactly(
                new StateEvent("purse-1", "purse", Map.of("coins", 7), 2),
                new StateEvent("purse-3", "purse", Map.of("coins", 9), 2)));
    assertThat(timers).isEmpty();
  }

  @Test
  void a_node_that_stays_a_member_watches_no_states() {
    saveState("purse-1", 7, 5, 3);
    partition.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    partition.quorumRegained(Set.of(SELF, OTHER));
    assertThat(timers).isEmpty();
  }

  @Test
  void a_node_watches_no_states_if_a_member_with_all_states_continued() {
    saveState("purse-1", 7, 5, 3);
    rejoinWith(OTHER);
    assertThat(timers).isEmpty();
  }

  /** Otherwise a first state that was never acknowledged would be offered for a merge. */
  @ParameterizedTest
  @CsvSource({"1, 2, true", "2, 2, false", "2, 1, true", "3, 1, false", "4, 0, true"})
  void partitioned_states_are_watched_only_if_all_their_owners_may_have_left(
      int copies, int remaining, boolean watched) {
    saveState("purse-1", 7, 5, 5);
    List<NodeId> members = List.of(OTHER, new NodeId(new UUID(0, 10)), SELF);
    PartitionSnapshot snapshot = new PartitionSnapshot(
        this::read, copies, states::watch, (millis, task) -> timers.add(task));
    snapshot.quorumLost(Set.copyOf(members));
    timers.remove().run();
    snapshot.evicted();

    snapshot.quorumRegained(Set.copyOf(members.subList(0, remaining)));

    assertThat(timers).hasSize(watched ? 1 : 0);
  }

  @Test
  void the_bean_of_a_passivated_child_is_found() {
    try (ChildRegistry registry = new ChildRegistry("discarded-states-registry")) {
      registry.open(
          new InMemoryReplicatedMap(), InMemoryReplicatedMap.INDIRECT, new IgnoredWrites());
      registry.put("cart-1", TestEntries.passivated(1, 0));

      DiscardedStateDetector.Grid real =
          DiscardedStateDetector.Grid.of(new RegistryLookup(registry, name -> 0), () -> null);

      await().atMost(SOON).until(() -> registry.locate("cart-1").entry().isPresent());
      assertThat(real.beanOf("cart-1")).contains("cart");
    }
  }

  @Test
  void a_failed_read_of_the_states_is_retried() {
    saveState("purse-1", 7, 5, 3);
    readable = false;
    partition.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    readable = true;
    timers.remove().run();
    partition.evicted();
    partition.quorumRegained(Set.of(NEWCOMER));
    assertThat(timers).isNotEmpty();
    assertThat(log.with("SUPV00068")).isEmpty();
  }

  @Test
  void a_node_that_could_not_read_its_states_logs_it_if_the_others_bootstrapped_again() {
    saveState("purse-1", 7, 5, 3);
    readable = false;
    rejoinWith(NEWCOMER);
    assertThat(log.with("SUPV00068")).hasSize(1);
  }

  @Test
  void a_discarded_state_without_a_local_bean_is_logged() {
    saveState("other", 7, 5, 3);
    rejoin();
    saveState("other", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(log.with("SUPV00067"))
            .singleElement()
            .asString()
            .contains("'other'", "no bean 'gone'"));
    assertThat(received).isEmpty();
  }

  @Test
  void an_internal_record_is_not_reported_as_the_state_of_a_child() {
    saveState("\u0005importing", 7, 5, 3);
    states.report(read());
    timers.remove().run();
    rejoin();
    saveState("\u0005importing", 1, 9, 9);
    timers.remove().run();
    assertThat(log.with("SUPV00066")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5, false", "6, true"})
  void a_state_whose_name_was_purged_and_used_again_is_reported_only_if_all_members_are_new(
      long admission, boolean reported) {
    saveState("purse-1", 7, 5, 3);
    purged = Set.of("purse-1");
    oldestAdmission = OptionalLong.of(admission);
    rejoin();

    saveState("purse-1", 1, 9, 9);
    timers.remove().run();

    assertThat(log.with("SUPV00066")).hasSize(reported ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"6, 1 children", "7, 2 children"})
  void a_stored_state_that_may_have_been_purged_is_judged_once_the_node_has_joined(
      long admission, String count) {
    saveState("purse-1", 7, 5, 3);
    saveState("purse-2", 8, 5, 3);
    purged = Set.of("purse-1");
    oldestAdmission = OptionalLong.empty();
    states.reportStored(read(), 6);
    timers.remove().run();
    Runnable logging = timers.remove();

    oldestAdmission = OptionalLong.of(admission);
    timers.remove().run();
    logging.run();

    assertThat(log.with("SUPV00066")).singleElement().asString().contains(count, "purse-2");
  }

  private void rejoin() {
    rejoinWith(NEWCOMER);
    timers.remove().run();
  }

  private void rejoinWith(NodeId member) {
    partition.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    partition.evicted();
    partition.quorumRegained(Set.of(member));
  }

  private Map<String, byte[]> read() {
    if (!readable) {
      throw new IllegalStateException("the grid is falling apart");
    }
    return new HashMap<>(grid);
  }

  /** Saves a state in one round, with a lineage that began in another. */
  private void saveState(String child, int coins, long round, long originRound) {
    Snapshot state =
        new Snapshot(2, codec.encode(new Object[] {"coins", coins}, "state"), originRound);
    Version when = new Version(new Token(round, "p", 1, 0), 1);
    DesiredState kept = new DesiredState.SavedState(DesiredState.NO_OPERATION, state);
    grid.put(RegistryKey.stateOf(child), EntryCodec.of(new ChildEntry(kept, when, when, null)));
  }
}
