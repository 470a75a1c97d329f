package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.replica.PartitionedCache;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class DistributedCacheTest implements PartitionedCache.Observer {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<TestGrid> grids = new ArrayList<>();
  private final Set<String> retained = ConcurrentHashMap.newKeySet();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void copies_are_spread_over_zones_and_no_entry_is_discarded_unreported() throws Exception {
    TestGrid first = start("east");
    start("east");
    List<String> keys =
        IntStream.range(0, 100).mapToObj(number -> "key-" + number).toList();
    keys.forEach(key -> first.cache().put(key, new byte[1]));
    DistributedCache cache = new DistributedCache(first.cache(), TestGrid.map(first.cache()));
    cache.observe(this);

    UUID west = start("west").member().data();

    await().atMost(SOON).untilAsserted(() -> {
      assertThat(cache.owners())
          .allSatisfy(owners -> assertThat(owners).hasSize(2).contains(west));
      Set<String> discarded = new HashSet<>(keys);
      IntStream.range(0, TestGrid.SEGMENTS)
          .forEach(segment -> discarded.removeAll(cache.entries(segment).keySet()));
      assertThat(discarded).isNotEmpty().isSubsetOf(retained);
    });
  }

  private TestGrid start(String zone) throws Exception {
    TestGrid grid = new TestGrid(
        endpoints.get(grids.size()),
        endpoints,
        usual -> usual.partitioned(new ReplicaOptions(2, Optional.of(zone))));
    grids.add(grid);
    return grid;
  }

  @Override
  public void retain(Map<Integer, Map<String, byte[]>> segments) {
    segments.values().forEach(entries -> retained.addAll(entries.keySet()));
  }

  @Override
  public void changing() {}

  @Override
  public void changed() {}
}
