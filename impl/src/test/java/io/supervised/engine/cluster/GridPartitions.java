package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.util.introspection.FieldSupport;
import org.infinispan.Cache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.topology.ClusterTopologyManager;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jspecify.annotations.Nullable;

/** Network partitions between test grids, without the wait for a failure detector. */
public final class GridPartitions {

  private GridPartitions() {}

  /** Puts each grid into a partition of its own. */
  public static void split(List<TestGrid> grids) throws Exception {
    for (TestGrid grid : grids) {
      silence(stack(grid));
    }
    grids.forEach(GridPartitions::isolate);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(grids)
            .allSatisfy(grid -> assertThat(grid.newest().view().members()).hasSize(1)));
  }

  /** Cuts one grid off, while the others stay together. The first of those must be their coordinator. */
  public static void cutOff(TestGrid grid, List<TestGrid> others) throws Exception {
    silence(stack(grid));
    isolate(grid);
    others.get(0).channel().suspect(Set.of(grid.channel().self()));
    awaitCommonTopology(others);
    awaitCommonTopology(List.of(grid));
  }

  /** Discards all messages of a node, whose connections stay open. */
  public static void silence(Cluster node) throws Exception {
    silence(node.grid().channel().raw().getProtocolStack());
  }

  /** Silences a node and keeps its view, as a pause of its process does. Returns the action that resumes it. */
  public static Runnable pause(Cluster node) throws Exception {
    ProtocolStack stack = node.grid().channel().raw().getProtocolStack();
    Protocol unsuspecting = new Protocol() {
      @Override
      public @Nullable Object up(Event event) {
        return event.getType() == Event.SUSPECT ? null : super.up(event);
      }
    };
    stack.insertProtocol(unsuspecting, ProtocolStack.Position.BELOW, GMS.class);
    silence(stack);
    return () -> {
      stack.removeProtocol(unsuspecting);
      stack.removeProtocol(DISCARD.class);
    };
  }

  /** Waits until a node sees this many owners, and no state transfer. */
  public static void awaitOwners(Cluster node, int owners) {
    Cache<?, ?> cache = FieldSupport.EXTRACTION.fieldValue("started", Cache.class, node.grid());
    await()
        .atMost(SOON)
        .until(
            () -> GridViews.topologyOf(cache),
            now -> now.getPendingCH() == null && now.getCurrentCH().getMembers().size() == owners);
  }

  static void silence(ProtocolStack stack) throws Exception {
    stack.insertProtocol(new DISCARD().discardAll(true), ProtocolStack.Position.ABOVE, TP.class);
  }

  /** Lets a coordinator confirm and ignore the next request to leave its cache, as one does that has only just taken over. */
  public static void ignoreNextLeave(Cluster coordinator) {
    Cache<?, ?> cache =
        FieldSupport.EXTRACTION.fieldValue("started", Cache.class, coordinator.grid());
    GlobalComponentRegistry components = GlobalComponentRegistry.of(cache.getCacheManager());
    ClusterTopologyManager topologies = components.getClusterTopologyManager();
    AtomicBoolean ignored = new AtomicBoolean();
    Object ignoring = Proxy.newProxyInstance(
        ClusterTopologyManager.class.getClassLoader(),
        new Class<?>[] {ClusterTopologyManager.class},
        (proxy, method, arguments) ->
            method.getName().equals("handleLeave") && ignored.compareAndSet(false, true)
                ? CompletableFuture.completedFuture(null)
                : method.invoke(topologies, arguments));
    components
        .getComponent(BasicComponentRegistry.class)
        .replaceComponent(ClusterTopologyManager.class.getName(), ignoring, false);
    components.rewire();
    assertThat(components.getClusterTopologyManager()).isSameAs(ignoring);
  }

  /** Keeps a node from answering a new view with a new topology. */
  public static void freezeTopology(Cluster node) {
    Cache<?, ?> cache = FieldSupport.EXTRACTION.fieldValue("started", Cache.class, node.grid());
    await().atMost(SOON).until(() -> GridViews.topologyOf(cache).getPendingCH() == null);
    Object topologies =
        GlobalComponentRegistry.of(cache.getCacheManager()).getClusterTopologyManager();
    cache
        .getCacheManager()
        .removeListener(
            FieldSupport.EXTRACTION.fieldValue("viewListener", Object.class, topologies));
  }

  /** Installs a view without the other members. */
  public static void isolate(TestGrid grid) {
    isolate(grid.channel().raw());
  }

  static void isolate(JChannel channel) {
    ViewId next = new ViewId(channel.getAddress(), channel.getView().getViewId().getId() + 1);
    GMS membership = channel.getProtocolStack().findProtocol(GMS.class);
    membership.installView(new View(next, List.of(channel.getAddress())));
  }

  public static void heal(List<TestGrid> grids) {
    grids.forEach(grid -> stack(grid).removeProtocol(DISCARD.class));
  }

  /** Waits until all have the same topology, without a rebalance in progress. */
  public static void awaitCommonTopology(List<TestGrid> grids) {
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(grids).allSatisfy(grid -> {
        LocalizedCacheTopology topology =
            grid.cache().getAdvancedCache().getDistributionManager().getCacheTopology();
        assertThat(topology.getActualMembers()).hasSameSizeAs(grids);
        assertThat(topology.getPendingCH()).isNull();
      });
      assertThat(grids.stream().map(grid -> grid.newest().view().topology()).distinct())
          .hasSize(1);
    });
  }

  public static ProtocolStack stack(TestGrid grid) {
    return grid.channel().raw().getProtocolStack();
  }
}
