package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.GridPartitions.awaitCommonTopology;
import static io.supervised.engine.cluster.GridPartitions.heal;
import static io.supervised.engine.cluster.GridPartitions.split;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.infinispan.commands.CommandsFactory;
import org.infinispan.commons.marshall.WrappedByteArray;
import org.infinispan.commons.util.IntSet;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.metadata.EmbeddedMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class MergeChecksumsTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final List<TestGrid> grids = new ArrayList<>();
  private final Set<Integer> requested = ConcurrentHashMap.newKeySet();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void a_merge_finds_two_equal_direct_writes_and_requests_no_other_segment() throws Exception {
    for (NodePorts endpoint : endpoints) {
      grids.add(new TestGrid(endpoint, endpoints, false));
    }
    awaitCommonTopology(grids);
    TestGrid first = grids.get(0);
    List<String> keys = IntStream.range(0, 8 * TestGrid.SEGMENTS)
        .mapToObj(number -> "child-" + number)
        .toList();
    keys.forEach(key -> first.cache().put(key, TestFrames.running(1)));
    LocalizedCacheTopology topology =
        first.cache().getAdvancedCache().getDistributionManager().getCacheTopology();
    List<String> changed =
        keys.stream().filter(key -> topology.getSegment(key) == 0).limit(2).toList();
    split(grids);
    @SuppressWarnings("unchecked") // the container holds the storage format
    InternalDataContainer<Object, Object> container =
        ComponentRegistry.componentOf(first.cache(), InternalDataContainer.class);
    changed.forEach(key ->
        container.put(key, new WrappedByteArray(TestFrames.running(2)), EmbeddedMetadata.EMPTY));
    for (TestGrid grid : grids) {
      recordRequests(grid);
    }

    heal(grids);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(changed)
            .map(TestGrid.map(grids.get(1).cache())::getLocal)
            .containsExactly(TestFrames.running(2), TestFrames.running(2)));
    awaitCommonTopology(grids);
    assertThat(requested).containsExactly(0);
  }

  private void recordRequests(TestGrid grid) throws ReflectiveOperationException {
    CommandsFactory commands = ComponentRegistry.componentOf(grid.cache(), CommandsFactory.class);
    Method build = CommandsFactory.class.getMethod(
        "buildGetBucketEntriesCommand", int.class, int.class, IntSet.class, int.class);
    Object recording = InterceptedMethod.intercept(build, commands, arguments -> {
      requested.add((int) arguments[1]);
      return commands.buildGetBucketEntriesCommand(
          (int) arguments[0], (int) arguments[1], (IntSet) arguments[2], (int) arguments[3]);
    });
    MergeStrategyTest.replace(MergeStrategyTest.conflicts(grid), "commandsFactory", recording);
  }
}
