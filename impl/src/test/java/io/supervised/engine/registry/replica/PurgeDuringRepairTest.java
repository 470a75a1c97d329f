package io.supervised.engine.registry.replica;

import static io.supervised.engine.registry.TestEntries.written;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.testing.TestNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** A node retains a segment that gains an owner. The round that compares the owners would write purged keys back from that copy. */
@Tag("proves:state")
@Tag("nodes")
class PurgeDuringRepairTest {

  private static final String NAME = "gone";
  private static final List<String> KEYS = List.of(NAME, RegistryKey.stateOf(NAME));

  private final TestNodes nodes = new TestNodes("purge-during-repair-test");
  private final TombstoneHorizon horizon = new TombstoneHorizon(written(2, 1));
  private final CountDownLatch comparing = new CountDownLatch(1);
  private final CountDownLatch mayCompare = new CountDownLatch(1);

  @AfterEach
  void stop_all() {
    mayCompare.countDown();
    nodes.close();
  }

  @Test
  @Tag("gate")
  void a_purge_waits_until_the_new_owner_is_in_sync() throws Exception {
    ClusterSupervisor a = start("a");
    ChildRegistry registry = new ArchiveProbe(a).registry();
    ReplicaManager replicas =
        DeliveryControl.node(a).orElseThrow().faults().cluster().replicas().orElseThrow();
    DesiredState ended = new DesiredState.Ended(UUID.randomUUID(), true);
    registry.put(NAME, new ChildEntry(ended, written(1, 1), written(1, 1), null));
    registry.put(RegistryKey.stateOf(NAME), DeletionMark.of(UUID.randomUUID(), written(1, 2)));
    await().atMost(SOON).until(() -> present(registry).equals(KEYS));
    holdComparisons(replicas);

    start("b");
    await().atMost(SOON).until(() -> comparing.getCount() == 0);
    List<String> rest = Waits.join(registry.purge(List.of(NAME), horizon));
    mayCompare.countDown();
    await().atMost(SOON).until(() -> replicas.isInSync(NAME));

    await().atMost(SOON).until(() -> Waits.join(registry.purge(rest, horizon)).isEmpty());
    assertThat(present(registry)).isEmpty();
  }

  private static List<String> present(ChildRegistry registry) {
    return KEYS.stream()
        .filter(key -> registry.readFrame(key, Consistency.IN_SYNC).isPresent())
        .toList();
  }

  private void holdComparisons(ReplicaManager replicas) throws Exception {
    Map<Integer, BiFunction<UUID, byte[], byte[]>> handlers =
        field(field(replicas, "channel"), "handlers");
    handlers.computeIfPresent(ReplicaRequest.DIGESTS.code(), (code, real) -> (from, request) -> {
      comparing.countDown();
      Waits.untilInterrupted(mayCompare::await);
      return real.apply(from, request);
    });
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <T> T field(Object owner, String name) throws Exception {
    return (T) ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
        .get();
  }

  private ClusterSupervisor start(String name) {
    return nodes.start(nodes
        .configuration()
        .in(nodes.options().partitioned(new ReplicaOptions(2, Optional.empty())))
        .named(name));
  }
}
