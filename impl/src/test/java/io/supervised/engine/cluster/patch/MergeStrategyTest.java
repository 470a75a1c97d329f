package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.GridPartitions.awaitCommonTopology;
import static io.supervised.engine.cluster.GridPartitions.heal;
import static io.supervised.engine.cluster.GridPartitions.split;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.Grid;
import io.supervised.engine.cluster.GridViews;
import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.infinispan.AdvancedCache;
import org.infinispan.commands.remote.CacheRpcCommand;
import org.infinispan.commands.write.PutKeyValueCommand;
import org.infinispan.commons.CacheException;
import org.infinispan.conflict.impl.DefaultConflictManager;
import org.infinispan.conflict.impl.InternalConflictManager;
import org.infinispan.conflict.impl.StateReceiver;
import org.infinispan.context.Flag;
import org.infinispan.context.InvocationContext;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.infinispan.partitionhandling.AvailabilityMode;
import org.infinispan.remoting.rpc.RpcManager;
import org.infinispan.remoting.rpc.RpcOptions;
import org.infinispan.remoting.transport.Address;
import org.infinispan.remoting.transport.ResponseCollector;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.topology.CacheTopology;
import org.infinispan.topology.LocalTopologyManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three partitions have written different entries, and their merge is interrupted before it has compared any. */
@Tag("nodes")
class MergeStrategyTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(4);
  private final List<TestGrid> started = new ArrayList<>();
  private final List<TestGrid> grids = new ArrayList<>();
  private final Queue<CompletableFuture<?>> held = new ConcurrentLinkedQueue<>();
  private volatile boolean holding = true;

  @BeforeEach
  void mergeUntilTheComparison() throws Exception {
    for (NodePorts endpoint : endpoints.subList(0, 3)) {
      started.add(new TestGrid(endpoint, endpoints, false));
    }
    grids.addAll(started);
    awaitCommonTopology(grids);
    split(grids);
    for (TestGrid grid : grids) {
      grid.cache().put(key(grid), TestFrames.running(2));
      holdComparisons(grid);
    }
    heal(grids);
    await().atMost(SOON).until(() -> !held.isEmpty() && isResolving());
  }

  @AfterEach
  void close() {
    failComparisons();
    started.forEach(TestGrid::close);
  }

  @Test
  void a_comparison_that_fails_is_repeated() {
    failComparisons();

    assertEachHasAllEntries();
  }

  @Test
  void a_merge_is_repeated_if_the_write_of_one_entry_fails() {
    AtomicBoolean failed = new AtomicBoolean();
    for (TestGrid grid : grids) {
      ComponentRegistry.componentOf(grid.cache(), AsyncInterceptorChain.class)
          .addInterceptor(new FailingOnce(failed), 0);
    }
    failComparisons();

    assertEachHasAllEntries();
    assertThat(failed).isTrue();
  }

  @Test
  void the_merge_ends_although_each_replica_has_written_an_older_entry_meanwhile() {
    for (TestGrid grid : grids) {
      for (TestGrid other : grids) {
        if (!other.equals(grid)) {
          grid.cache()
              .getAdvancedCache()
              .withFlags(Flag.CACHE_MODE_LOCAL)
              .put(key(other), TestFrames.running(1));
        }
      }
    }
    failComparisons();

    assertEachHasAllEntries();
    for (TestGrid grid : grids) {
      assertThat(grids)
          .allSatisfy(other -> assertThat(TestGrid.map(grid.cache()).getLocal(key(other)))
              .isEqualTo(TestFrames.running(2)));
    }
  }

  private static final class FailingOnce extends DDAsyncInterceptor {

    private final AtomicBoolean failed;

    FailingOnce(AtomicBoolean failed) {
      this.failed = failed;
    }

    @Override
    public Object visitPutKeyValueCommand(InvocationContext context, PutKeyValueCommand write) {
      if (failed.compareAndSet(false, true)) {
        throw new CacheException("the write has timed out");
      }
      return invokeNext(context, write);
    }
  }

  @Test
  void a_comparison_that_exceeds_its_time_limit_gets_a_longer_one() throws Exception {
    for (TestGrid grid : grids) {
      PrivateField.CONFLICT_TIMEOUT.set(conflicts(grid), 1L);
    }
    failComparisons();

    assertEachHasAllEntries();
  }

  @Test
  void the_next_coordinator_repeats_the_comparison_of_one_that_was_killed() {
    holding = false;
    remove(true).simulateCrash();

    assertEachHasAllEntries();
  }

  @Test
  void the_next_coordinator_repeats_the_comparison_of_one_that_has_shut_down() {
    holding = false;
    remove(true).close();

    assertEachHasAllEntries();
  }

  @Test
  void the_comparison_is_repeated_after_another_merge() throws Exception {
    assertAllEntriesAfterAnotherMerge();
  }

  @Test
  void the_comparison_is_repeated_although_only_one_member_has_the_last_topology()
      throws Exception {
    AdvancedCache<?, ?> cache = grids.get(0).cache().getAdvancedCache();
    Transport transport = cache.getRpcManager().getTransport();
    CacheTopology shared = cache.getDistributionManager().getCacheTopology();
    LocalTopologyManager local = ComponentRegistry.componentOf(cache, LocalTopologyManager.class);
    CacheTopology next = new CacheTopology(
        shared.getTopologyId() + 1,
        shared.getRebalanceId(),
        shared.getCurrentCH(),
        null,
        shared.getPhase(),
        shared.getActualMembers(),
        shared.getMembersPersistentUUIDs());
    assertThat(local.handleTopologyUpdate(
            cache.getName(),
            next,
            AvailabilityMode.AVAILABLE,
            transport.getViewId(),
            transport.getCoordinator()))
        .succeedsWithin(SOON);

    assertAllEntriesAfterAnotherMerge();
  }

  private void assertAllEntriesAfterAnotherMerge() throws Exception {
    Grid newcomer = TestGrid.alone(endpoints.get(3));
    newcomer.connect();
    try {
      grids.get(0).channel().onPeerConnected(endpoints.get(3));
      await().atMost(SOON).until(() -> newcomer.channel().members().size() == 4);
      failComparisons();

      assertEachHasAllEntries();
    } finally {
      newcomer.stop();
      newcomer.close();
    }
  }

  @Test
  void no_replica_counts_as_current_when_a_member_leaves_during_the_comparison() {
    grids.forEach(grid -> grid.changes.clear());

    remove(false).close();
    await().atMost(SOON).until(this::isResolving);

    assertThat(grids)
        .flatMap(grid -> grid.changes)
        .allSatisfy(change -> assertThat(change.view().members()).isEmpty());
    failComparisons();
    assertEachHasAllEntries();
  }

  private TestGrid remove(boolean coordinator) {
    TestGrid removed = grids.stream()
        .filter(grid -> grid.cache().getCacheManager().isCoordinator() == coordinator)
        .findFirst()
        .orElseThrow();
    grids.remove(removed);
    return removed;
  }

  private boolean isResolving() {
    return grids.stream()
        .map(grid -> grid.cache().getAdvancedCache().getDistributionManager().getCacheTopology())
        .allMatch(topology -> topology.getActualMembers().size() == grids.size()
            && GridViews.of(topology).members().isEmpty());
  }

  private void assertEachHasAllEntries() {
    List<String> keys = grids.stream().map(MergeStrategyTest::key).toList();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(grids).allSatisfy(grid -> {
          assertThat(grid.newest().view().members()).hasSameSizeAs(grids);
          assertThat(grid.cache().keySet()).containsAll(keys);
        }));
  }

  private static String key(TestGrid grid) {
    return grid.member().name();
  }

  private void failComparisons() {
    holding = false;
    held.forEach(request -> request.completeExceptionally(new CacheException("no replicas")));
  }

  static InternalConflictManager<?, ?> conflicts(TestGrid grid) {
    return ComponentRegistry.of(grid.cache()).getConflictManager().running();
  }

  @SuppressWarnings("unchecked") // the declared parameters
  private void holdComparisons(TestGrid grid) throws ReflectiveOperationException {
    InternalConflictManager<?, ?> conflicts = conflicts(grid);
    StateReceiver<?, ?> receiver = conflicts.getStateReceiver();
    Function<Object[], Object> request = arguments -> {
      CompletableFuture<?> unanswered = new CompletableFuture<>();
      held.add(unanswered);
      return holding
          ? unanswered
          : receiver.getAllReplicasForSegment(
              (int) arguments[0], (LocalizedCacheTopology) arguments[1], (long) arguments[2]);
    };
    Method replicas = StateReceiver.class.getMethod(
        "getAllReplicasForSegment", int.class, LocalizedCacheTopology.class, long.class);
    replace(conflicts, "stateReceiver", InterceptedMethod.intercept(replicas, receiver, request));
    // without checksums, Infinispan requests each segment
    RpcManager calls = grid.cache().getAdvancedCache().getRpcManager();
    Method invoke = RpcManager.class.getMethod(
        "invokeCommand",
        Address.class,
        CacheRpcCommand.class,
        ResponseCollector.class,
        RpcOptions.class);
    replace(
        conflicts,
        "rpcManager",
        InterceptedMethod.intercept(
            invoke,
            calls,
            arguments -> holding
                ? CompletableFuture.failedFuture(new CacheException("no checksums"))
                : calls.invokeCommand(
                    (Address) arguments[0],
                    (CacheRpcCommand) arguments[1],
                    (ResponseCollector<Address, ?>) arguments[2],
                    (RpcOptions) arguments[3])));
  }

  static void replace(InternalConflictManager<?, ?> conflicts, String component, Object next)
      throws ReflectiveOperationException {
    Field field = DefaultConflictManager.class.getDeclaredField(component);
    field.setAccessible(true);
    field.set(conflicts, next);
  }
}
