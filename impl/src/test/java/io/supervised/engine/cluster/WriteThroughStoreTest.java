package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.Store;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.infinispan.Cache;
import org.infinispan.commands.write.PutKeyValueCommand;
import org.infinispan.context.InvocationContext;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.infinispan.interceptors.impl.DistCacheWriterInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class WriteThroughStoreTest {

  private static final byte[] ENTRY = TestEntries.state(1, 1, new byte[] {1});

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final TestDatabase database = new TestDatabase();
  private final List<TestGrid> grids = new ArrayList<>();
  private final List<Store> stores = new ArrayList<>();

  @AfterEach
  void close() throws SQLException {
    grids.forEach(TestGrid::close);
    stores.forEach(Store::close);
    database.close();
  }

  @Test
  void the_store_keeps_writing_if_the_primary_owner_of_a_new_key_leaves_during_its_write()
      throws Exception {
    TestGrid stays = start();
    start();
    await().atMost(SOON).until(() -> grids.stream().allMatch(grid -> grid.isBalancedOver(2)));
    Cache<String, byte[]> cache = stays.cache();
    String key = Stream.iterate(0, number -> number + 1)
        .map(number -> RegistryKey.stateOf("order-" + number))
        .filter(candidate -> !isPrimary(cache, candidate))
        .findFirst()
        .orElseThrow();
    HeldReply reply = new HeldReply();
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptorAfter(reply, DistCacheWriterInterceptor.class);

    CompletableFuture<byte[]> write = cache.putIfAbsentAsync(key, ENTRY);
    assertThat(reply.arrived).succeedsWithin(SOON);
    grids.remove(1).close();
    await().atMost(SOON).until(() -> isPrimary(cache, key));
    reply.released.complete(null);

    assertThat(write).succeedsWithin(SOON);
    String later = RegistryKey.stateOf("later");
    assertThat(cache.putIfAbsentAsync(later, ENTRY)).succeedsWithin(SOON);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(stores.get(0).read(any -> true)).containsKeys(key, later));
  }

  @Test
  void no_reaper_reads_the_evicted_entries() throws Exception {
    assertThat(start().cache().getCacheConfiguration().expiration().wakeUpInterval())
        .isZero();
  }

  private static boolean isPrimary(Cache<String, byte[]> cache, String key) {
    return cache
        .getAdvancedCache()
        .getDistributionManager()
        .getCacheTopology()
        .getDistribution(key)
        .isPrimary();
  }

  private TestGrid start() throws Exception {
    Store store =
        DatabaseStore.in(database::source, "grid-test", TestGrid.SEGMENTS, Clock.systemUTC(), true);
    stores.add(store);
    var _ = store.open("node-" + grids.size());
    store.start(action -> {}, key -> null);
    TestGrid grid = new TestGrid(
        endpoints.get(grids.size()),
        endpoints,
        usual -> usual.partitioned(ReplicaOptions.DEFAULT).with(store));
    grids.add(grid);
    WriteThroughStore.of(grid.cache())
        .forwardTo(store, grid.cache().getAdvancedCache().getDataContainer());
    return grid;
  }

  /** Holds back the result of this node's write before Infinispan decides whether to store it. */
  static final class HeldReply extends DDAsyncInterceptor {
    final CompletableFuture<Void> arrived = new CompletableFuture<>();
    final CompletableFuture<Void> released = new CompletableFuture<>();

    @Override
    public Object visitPutKeyValueCommand(InvocationContext context, PutKeyValueCommand write) {
      if (!context.isOriginLocal()) {
        return invokeNext(context, write);
      }
      return invokeNextThenApply(context, write, (same, command, result) -> {
        arrived.complete(null);
        return asyncValue(released.thenApply(go -> result));
      });
    }
  }
}
