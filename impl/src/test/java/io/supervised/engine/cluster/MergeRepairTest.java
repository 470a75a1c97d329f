package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.infinispan.Cache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.jgroups.Address;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.pbcast.GMS;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of an application's three cache managers run the registry, and each has written while it was alone. */
@Tag("nodes")
class MergeRepairTest {

  private final TestNodes nodes = new TestNodes("merge-repair-test");
  private final List<ApplicationGrid> managers = ApplicationGrid.clusterOf(TestPorts.draw(), 3);
  private final List<Cache<String, byte[]>> caches = new ArrayList<>();
  private final List<MergeRepair> repairs = new ArrayList<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void close() {
    managers.forEach(ApplicationGrid::close);
    nodes.close();
  }

  /** The third manager does not run the cache, so as the coordinator it prefers one partition without comparing the copies. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void all_copies_have_the_newest_entries_of_both_sides_whichever_manager_coordinates(
      int coordinator) throws Exception {
    start();
    caches.get(0).put("first", TestFrames.running(1));
    caches.get(0).put("second", TestFrames.running(1));
    assertThat(repairs).noneMatch(MergeRepair::owesEntries);
    split(managers.get(coordinator).channel().getAddress());
    caches.get(0).put("first", TestFrames.running(2));
    caches.get(1).put("second", TestFrames.running(2));

    managers.forEach(manager -> manager.channel().getProtocolStack().removeProtocol(DISCARD.class));
    awaitOwners(2);
    assertThat(entry(0, "first")).isEqualTo(TestFrames.running(2));
    assertThat(entry(1, "second")).isEqualTo(TestFrames.running(2));
    assertThat(repairs).anyMatch(MergeRepair::owesEntries);
    released.complete(null);
    await().atMost(SOON).until(() -> repairs.stream().noneMatch(MergeRepair::owesEntries));

    assertThat(entry(1, "first")).isEqualTo(TestFrames.running(2));
    assertThat(entry(0, "second")).isEqualTo(TestFrames.running(2));
  }

  private void start() {
    for (ApplicationGrid manager : managers.subList(0, 2)) {
      Grid grid = new ProvidedGrid(nodes.options(), manager.manager());
      grid.connect();
      Cache<String, byte[]> cache = grid.start();
      CacheMap map = TestGrid.map(cache);
      map.replica().attach();
      MergeRepair repair = new MergeRepair(cache, map, task -> {
        var _ = released.thenRun(() -> new Thread(task).start());
      });
      cache.addListener(repair);
      caches.add(cache);
      repairs.add(repair);
    }
    managers.get(2).manager().start();
    await()
        .atMost(SOON)
        .until(() ->
            managers.stream().allMatch(manager -> manager.channel().getView().size() == 3));
    awaitOwners(2);
  }

  private void split(Address nextCoordinator) throws Exception {
    for (ApplicationGrid manager : managers) {
      GridPartitions.silence(manager.channel().getProtocolStack());
      manager
          .channel()
          .getProtocolStack()
          .<GMS>findProtocol(GMS.class)
          .setMembershipChangePolicy(new GMS.DefaultMembershipPolicy() {
            @Override
            public List<Address> getNewMembership(Collection<Collection<Address>> partitions) {
              return super.getNewMembership(partitions).stream()
                  .sorted(Comparator.comparing(member -> !member.equals(nextCoordinator)))
                  .collect(Collectors.toCollection(ArrayList::new));
            }
          });
    }
    managers.forEach(manager -> GridPartitions.isolate(manager.channel()));
    awaitOwners(1);
  }

  private void awaitOwners(int count) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(caches).allSatisfy(cache -> {
          LocalizedCacheTopology topology =
              cache.getAdvancedCache().getDistributionManager().getCacheTopology();
          assertThat(topology.getCurrentCH().getMembers()).hasSize(count);
          assertThat(topology.getPhase()).isEqualTo(LocalizedCacheTopology.Phase.NO_REBALANCE);
        }));
  }

  private byte[] entry(int node, String key) {
    return TestGrid.map(caches.get(node)).getLocal(key);
  }
}
