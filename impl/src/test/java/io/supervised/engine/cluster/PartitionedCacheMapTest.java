package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.RegistryKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each segment has one owner, so the first node owns only some of the entries. */
@Tag("nodes")
@Tag("gate")
class PartitionedCacheMapTest {

  private static final List<String> CHILDREN =
      IntStream.range(0, 50).mapToObj(number -> "child-" + number).toList();

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<TestGrid> grids = new ArrayList<>();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void owners_send_no_states_to_a_listener() throws Exception {
    Cache<String, byte[]> cache = start();
    start();
    Set<String> current = observe(cache);

    start();

    for (String child : CHILDREN) {
      cache.put(RegistryKey.stateOf(child), new byte[1]);
      cache.put(child, new byte[1]);
    }

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(current).containsExactlyInAnyOrderElementsOf(CHILDREN));
  }

  @Test
  void owned_and_remote_segments_are_read_whole() throws Exception {
    Cache<String, byte[]> cache = start();
    start();
    CHILDREN.forEach(child -> cache.put(child, new byte[1]));
    CacheMap map = TestGrid.map(cache);

    List<String> read = new ArrayList<>();
    for (int segment = 0; segment < TestGrid.SEGMENTS; segment++) {
      map.forEachIn(segment, (key, entry) -> read.add(key));
    }

    assertThat(read).containsExactlyInAnyOrderElementsOf(CHILDREN);
    assertThat(CHILDREN)
        .allMatch(child -> map.get(child) != null)
        .anyMatch(child -> map.getLocal(child) == null)
        .anyMatch(child -> map.getLocal(child) != null);
  }

  private static Set<String> observe(Cache<String, byte[]> cache) {
    Set<String> keys = ConcurrentHashMap.newKeySet();
    TestGrid.map(cache).observe((key, entry) -> keys.add(key));
    return keys;
  }

  private Cache<String, byte[]> start() throws Exception {
    TestGrid started = new TestGrid(
        endpoints.get(grids.size()),
        endpoints,
        usual -> usual.partitioned(new ReplicaOptions(1, Optional.empty())));
    grids.add(started);
    await()
        .atMost(SOON)
        .until(() -> grids.stream().allMatch(grid -> grid.isBalancedOver(grids.size())));
    return started.cache();
  }
}
