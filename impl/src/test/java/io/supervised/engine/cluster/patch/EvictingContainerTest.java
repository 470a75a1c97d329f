package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.CacheMap;
import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.Store;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.infinispan.conflict.ConflictManagerFactory;
import org.infinispan.context.Flag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
class EvictingContainerTest {

  @TempDir
  private Path directory;

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final List<TestGrid> grids = new ArrayList<>();
  private final List<Store> stores = new ArrayList<>();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
    stores.forEach(Store::close);
  }

  @Test
  void state_transfer_and_conflict_resolution_include_evicted_entries() throws Exception {
    TestGrid first = start();
    List<String> keys = IntStream.range(0, 40).mapToObj(number -> "c-" + number).toList();
    keys.forEach(key -> first.cache().put(key, passivated(1)));
    TestGrid second = start();
    await().atMost(SOON).until(() -> first.isBalancedOver(2) && second.isBalancedOver(2));
    assertEvictedEverywhere(keys, passivated(1));

    for (int at = 0; at < keys.size(); at++) {
      grids
          .get(at % 2)
          .cache()
          .getAdvancedCache()
          .withFlags(Flag.CACHE_MODE_LOCAL)
          .put(keys.get(at), passivated(2));
    }
    // Infinispan refuses until it has noted the end of the state transfer
    await().atMost(SOON).ignoreException(IllegalStateException.class).untilAsserted(() -> {
      ConflictManagerFactory.get(first.cache().getAdvancedCache()).resolveConflicts();
      assertEvictedEverywhere(keys, passivated(2));
    });
  }

  private void assertEvictedEverywhere(List<String> keys, byte[] expected) {
    for (TestGrid grid : grids) {
      CacheMap map = TestGrid.map(grid.cache());
      assertThat(IntStream.range(0, map.segmentCount())
              .mapToLong(segment -> map.list(segment, false).omitted())
              .sum())
          .isEqualTo(keys.size());
      keys.forEach(key -> assertThat(map.getLocal(key)).as(key).isEqualTo(expected));
    }
  }

  private static byte[] passivated(long grant) {
    ChildEntry started = TestEntries.started(grant, 1);
    DesiredState desired = new DesiredState.Passivated(
        started.desired().startId(), started.storedSpec().orElseThrow());
    return EntryCodec.of(new ChildEntry(desired, started.decided(), started.written(), null));
  }

  private TestGrid start() throws Exception {
    Store store = Store.in(directory, "grid-test", TestGrid.SEGMENTS, false, Clock.systemUTC());
    stores.add(store);
    TestGrid grid =
        new TestGrid(endpoints.get(grids.size()), endpoints, usual -> usual.with(store));
    grids.add(grid);
    return grid;
  }
}
