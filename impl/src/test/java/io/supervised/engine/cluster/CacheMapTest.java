package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.commands.functional.ReadWriteManyEntriesCommand;
import org.infinispan.context.Flag;
import org.infinispan.context.InvocationContext;
import org.infinispan.distribution.DistributionManager;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.infinispan.interceptors.impl.EntryWrappingInterceptor;
import org.infinispan.statetransfer.OutdatedTopologyException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional and batched writes in a real data grid. */
class CacheMapTest {

  private static final byte[] PREVIOUS = bytes("former");
  private static final byte[] LAST = bytes("last");
  private static final byte[] NEXT = bytes("next");

  private final List<TestGrid> grids = new ArrayList<>();

  @BeforeEach
  void start_two_grids() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    for (NodePorts endpoint : endpoints) {
      TestGrid grid = new TestGrid(endpoint, endpoints, false);
      grid.channel().raw().getProtocolStack().getTransport().enableStats(true);
      grids.add(grid);
    }
    // a topology change makes Infinispan reject a batch, and state transfer adds to the traffic
    await().atMost(SOON).until(() -> grids.stream().allMatch(grid -> grid.isBalancedOver(2)));
  }

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void a_replace_with_a_stale_expected_value_returns_the_owners_entry() throws Exception {
    Cache<String, byte[]> here = grids.get(0).cache();
    String key = ownedElsewhere(here);
    here.put(key, LAST);
    here.getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL).put(key, PREVIOUS);
    CacheMap map = TestGrid.map(here);
    assertThat(map.get(key)).isEqualTo(PREVIOUS);
    assertThat(replace(map, key, PREVIOUS))
        .hasValueSatisfying(found -> assertThat(found).isEqualTo(LAST));
    assertThat(replace(map, key, LAST)).isEmpty();
    assertThat(grids).allSatisfy(grid -> assertThat(grid.cache().get(key)).isEqualTo(NEXT));
  }

  @Test
  void a_batch_does_not_overwrite_newer_entries() {
    List<String> names =
        IntStream.range(0, 50).mapToObj(number -> "child-" + number).toList();
    Map<String, byte[]> next = new HashMap<>();
    names.forEach(name -> next.put(name, TestFrames.running(2)));
    grids.get(1).cache().put("child-7", TestFrames.running(3));
    assertThat(TestGrid.map(grids.get(0).cache()).writeBatch(next))
        .hasSize(49)
        .doesNotContain("child-7");
    next.put("child-7", TestFrames.running(3));
    assertThat(grids)
        .allSatisfy(grid -> assertThat(names)
            .allSatisfy(name -> assertThat(localCache(grid).get(name)).isEqualTo(next.get(name))));
  }

  @ParameterizedTest
  @Tag("slow") // a rejected batch waits for the remote timeout
  @ValueSource(ints = {0, 1})
  void a_batch_that_a_backup_owner_rejects_confirms_only_what_all_members_have(int rejecting) {
    Map<String, byte[]> next = new HashMap<>();
    IntStream.range(0, 50).forEach(number -> next.put("child-" + number, TestFrames.running(1)));
    RejectingBackup backup = new RejectingBackup();
    ComponentRegistry.componentOf(grids.get(rejecting).cache(), AsyncInterceptorChain.class)
        .addInterceptorBefore(backup, EntryWrappingInterceptor.class);

    Set<String> confirmed = TestGrid.map(grids.get(0).cache()).writeBatch(next);

    assertThat(backup.rejected).isTrue();
    assertThat(grids)
        .allSatisfy(grid -> assertThat(confirmed).allMatch(localCache(grid)::containsKey));
  }

  /** Rejects the first batch, as a backup owner does that has installed a new topology before the sender. */
  public static final class RejectingBackup extends DDAsyncInterceptor {
    final AtomicBoolean rejected = new AtomicBoolean();

    @Override
    @SuppressWarnings("rawtypes") // as Infinispan declares it
    public Object visitReadWriteManyEntriesCommand(
        InvocationContext context, ReadWriteManyEntriesCommand batch) {
      if (batch.isForwarded() && !rejected.getAndSet(true)) {
        throw OutdatedTopologyException.RETRY_SAME_TOPOLOGY;
      }
      return invokeNext(context, batch);
    }
  }

  @Test
  void a_batch_needs_few_messages_and_notifies_observers_of_each_entry() {
    Map<String, byte[]> next = new HashMap<>();
    for (int number = 0; number < 50; number++) {
      next.put("child-" + number, TestFrames.running(1));
    }
    Set<String> observed = ConcurrentHashMap.newKeySet();
    TestGrid.map(grids.get(1).cache()).observe((key, entry) -> observed.add(key));
    long before = messages();
    TestGrid.map(grids.get(0).cache()).writeBatch(next);
    assertThat(messages() - before).isLessThan(next.size() / 2);
    await().atMost(SOON).until(() -> observed.equals(next.keySet()));
  }

  private long messages() {
    return grids.stream()
        .map(grid -> grid.channel().raw().getProtocolStack().getTransport())
        .mapToLong(transport -> transport.getMessageStats().getNumMsgsSent())
        .sum();
  }

  /** The node's local copy. */
  private static Cache<String, byte[]> localCache(TestGrid grid) {
    return grid.cache().getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL);
  }

  private static Optional<byte[]> replace(CacheMap map, String key, byte[] expected)
      throws Exception {
    return map.replace(key, expected, NEXT)
        .toCompletableFuture()
        .get(SOON.toSeconds(), TimeUnit.SECONDS);
  }

  private static String ownedElsewhere(Cache<String, byte[]> here) {
    return IntStream.range(0, TestGrid.SEGMENTS)
        .mapToObj(number -> "child-" + number)
        .filter(name -> !isOwned(here, name))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isOwned(Cache<String, byte[]> cache, String key) {
    DistributionManager owners = cache.getAdvancedCache().getDistributionManager();
    return owners.getCacheTopology().getDistribution(key).isPrimary();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
