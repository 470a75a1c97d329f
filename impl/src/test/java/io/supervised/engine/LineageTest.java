package io.supervised.engine;

import static io.supervised.engine.testing.StoredCounter.add;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.Version;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The state of a new child shows a returning node whether the cluster has deleted its predecessor, or has never known it. */
class LineageTest {

  private static final String CHILD = "c-1";
  private static final String KEY = RegistryKey.stateOf(CHILD);
  private static final Snapshot OLD = new Snapshot(0, new byte[] {1}).withOldestLineage();

  private final TestNodes nodes = new TestNodes("lineage-test");
  private final ClusterSupervisor node = nodes.start("a", StoredCounter.bean(Durability.EACH_CALL));
  private final ChildRegistry registry = new ArchiveProbe(node).registry();
  private final ChildEntry returning =
      stateOfOtherStart(TestEntries.active(CHILD, 1).written());

  @AfterEach
  void stop() {
    nodes.close();
  }

  /** A merge has brought the state after the holder found no entry, and before the activation read the state. */
  @Test
  void a_child_that_finds_the_state_of_an_unknown_predecessor_discards_it() {
    put(returning);

    assertThat(add(node, CHILD, 1)).isOne();

    assertThat(discarded())
        .hasValueSatisfying(state -> assertThat(state.bytes()).isEqualTo(OLD.bytes()));
  }

  @Test
  void a_child_that_finds_the_state_of_a_terminated_predecessor_discards_nothing() {
    add(node, CHILD, 1);
    node.terminateChild(CHILD);
    await()
        .atMost(SOON)
        .until(() -> state().orElseThrow().savedState().orElseThrow().state().isNone());
    Version deleted = state().orElseThrow().written();
    put(stateOfOtherStart(new Version(deleted.grant(), deleted.sequence() + 1)));

    assertThat(add(node, CHILD, 1)).isOne();

    assertThat(discarded()).isEmpty();
  }

  private static ChildEntry stateOfOtherStart(Version version) {
    return new ChildEntry(
        new DesiredState.SavedState(UUID.randomUUID(), OLD), version, version, null);
  }

  private void put(ChildEntry state) {
    registry.put(KEY, state);
    await()
        .atMost(SOON)
        .until(() -> state().map(ChildEntry::written).equals(Optional.of(state.written())));
  }

  private Optional<ChildEntry> state() {
    return registry.readState(CHILD, Consistency.ACKNOWLEDGED);
  }

  private Optional<Snapshot> discarded() {
    return EntryCodec.discardedBy(
        EntryCodec.of(state().orElseThrow()), KEY, EntryCodec.of(returning));
  }
}
