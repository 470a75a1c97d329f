package io.supervised.engine.recovery;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Token;
import io.supervised.engine.LogBook;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.codec.AllowList;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.event.EventDispatcher;
import io.supervised.engine.event.SupervisorListener;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.state.Snapshot;
import io.supervised.engine.state.StateRules;
import io.supervised.event.StateEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** States that the cluster has newer ones than, which were begun without them. */
@Tag("proves:state")
class DiscardedStatesTest {

  private static final NodeId SELF = new NodeId(new UUID(0, 7));
  private static final NodeId OTHER = new NodeId(new UUID(0, 8));
  private static final NodeId NEWCOMER = new NodeId(new UUID(0, 9));

  private final LogBook log = new LogBook();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<StateEvent> told = new CopyOnWriteArrayList<>();
  private final EventDispatcher events = new EventDispatcher(
      new SupervisorListener() {
        @Override
        public void stateDiscarded(StateEvent event) {
          told.add(event);
        }
      },
      "discarded-states-test",
      DiscardedStatesTest.class.getClassLoader(),
      System::nanoTime);
  private final Codec codec = new Codec(
      AllowList.of(List.of(Purse.class), List.of()),
      DiscardedStatesTest.class.getClassLoader(),
      100_000,
      References.NONE);
  private final Map<String, byte[]> grid = new HashMap<>();
  private final DiscardedStates states = new DiscardedStates(
      new InMemory(), Map.of("purse", bean()), codec, events, (millis, task) -> timers.add(task));
  private final PartitionSnapshot absence =
      new PartitionSnapshot(this::read, true, states::lookFor, (millis, task) -> timers.add(task));
  private boolean readable = true;

  private final class InMemory implements DiscardedStates.Grid {

    @Override
    public byte @Nullable [] state(String key) {
      return grid.get(key);
    }

    @Override
    public Optional<ChildInfo> child(String name) {
      return Optional.of(new ChildInfo(
          name,
          name.startsWith("purse") ? "purse" : "gone",
          ChildState.ACTIVE,
          new ClusterNode("a", new UUID(0, 1)),
          new Token(9, "p", 1, 0),
          0,
          Instant.EPOCH));
    }
  }

  static class Purse {
    @Keep
    int coins;
  }

  private static SupervisedBean bean() {
    return SupervisedBean.of("purse", Purse.class, self -> {
          throw new IllegalStateException("nobody starts one here");
        })
        .keeping(StateRules.of(Purse.class, Durability.EACH_CALL, Duration.ofSeconds(1), 2)
            .orElseThrow());
  }

  @AfterEach
  void close() {
    events.close();
    log.close();
  }

  @Test
  void what_the_node_still_wrote_while_it_was_cut_off_is_not_taken_for_a_state_of_the_others() {
    keep("purse-1", 7, 5, 3);
    comeBack();
    keep("purse-1", 8, 5, 3);
    timers.remove().run();
    keep("purse-1", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(told)
            .containsExactly(new StateEvent("purse-1", "purse", Map.of("coins", 8), 2)));
  }

  @Test
  void what_the_others_began_without_is_handed_over_when_the_node_is_back() {
    keep("purse-1", 7, 5, 3);
    keep("purse-2", 8, 5, 3);
    keep("purse-3", 9, 5, 3);
    comeBack();
    keep("purse-1", 1, 9, 9);
    keep("purse-2", 9, 9, 3);
    timers.remove().run();
    assertThat(log.with("SUPV00066"))
        .singleElement()
        .asString()
        .contains("1 children", "[purse-1]");
    keep("purse-3", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(told)
            .containsExactly(
                new StateEvent("purse-1", "purse", Map.of("coins", 7), 2),
                new StateEvent("purse-3", "purse", Map.of("coins", 9), 2)));
    assertThat(timers).isEmpty();
  }

  @Test
  void a_node_that_stays_a_member_has_nothing_to_look_for() {
    keep("purse-1", 7, 5, 3);
    absence.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    absence.quorumRegained(Set.of(SELF, OTHER));
    assertThat(timers).isEmpty();
  }

  @Test
  void a_node_keeps_nothing_if_somebody_who_knows_all_went_on() {
    keep("purse-1", 7, 5, 3);
    comeBackTo(OTHER);
    assertThat(timers).isEmpty();
  }

  @Test
  void states_that_can_not_be_read_at_once_are_read_later() {
    keep("purse-1", 7, 5, 3);
    readable = false;
    absence.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    readable = true;
    timers.remove().run();
    absence.leftOut();
    absence.quorumRegained(Set.of(NEWCOMER));
    assertThat(timers).isNotEmpty();
    assertThat(log.with("SUPV00068")).isEmpty();
  }

  @Test
  void a_node_that_could_read_no_states_says_so_when_the_others_began_anew() {
    keep("purse-1", 7, 5, 3);
    readable = false;
    comeBackTo(NEWCOMER);
    assertThat(log.with("SUPV00068")).hasSize(1);
  }

  @Test
  void a_state_that_this_node_has_no_bean_for_is_named_in_the_log() {
    keep("other", 7, 5, 3);
    comeBack();
    keep("other", 1, 9, 9);
    timers.remove().run();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(log.with("SUPV00067"))
            .singleElement()
            .asString()
            .contains("'other'", "no bean 'gone'"));
    assertThat(told).isEmpty();
  }

  @Test
  void an_internal_record_is_not_reported_as_the_state_of_a_child() {
    keep("\u0005importing", 7, 5, 3);
    states.report(read());
    timers.remove().run();
    comeBack();
    keep("\u0005importing", 1, 9, 9);
    timers.remove().run();
    assertThat(log.with("SUPV00066")).isEmpty();
  }

  private void comeBack() {
    comeBackTo(NEWCOMER);
    timers.remove().run();
  }

  private void comeBackTo(NodeId member) {
    absence.quorumLost(Set.of(SELF, OTHER));
    timers.remove().run();
    absence.leftOut();
    absence.quorumRegained(Set.of(member));
  }

  private Map<String, byte[]> read() {
    if (!readable) {
      throw new IllegalStateException("the grid is falling apart");
    }
    return new HashMap<>(grid);
  }

  /** In that round, in a line that began in another one. */
  private void keep(String child, int coins, long round, long begun) {
    Snapshot state = new Snapshot(2, codec.encode(new Object[] {"coins", coins}, "state"), begun);
    Version when = new Version(new Token(round, "p", 1, 0), 1);
    DesiredState kept = new DesiredState.Kept(DesiredState.NO_OPERATION, state);
    grid.put(RegistryKey.stateOf(child), EntryCodec.of(new ChildEntry(kept, when, when, null)));
  }
}
