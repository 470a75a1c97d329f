package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import java.lang.reflect.Field;
import java.util.List;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.manager.EmbeddedCacheManager;
import org.infinispan.topology.ClusterTopologyManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class StalledTopologyMonitorTest {

  @Test
  void a_dead_node_leaves_the_topology_although_infinispan_has_missed_its_view() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    try (TestGrid coordinator = new TestGrid(endpoints.get(0), endpoints, true);
        TestGrid dying = new TestGrid(endpoints.get(1), endpoints, true)) {
      await().atMost(SOON).until(() -> coordinator.newest().view().members().size() == 2);
      EmbeddedCacheManager manager = coordinator.cache().getCacheManager();
      Object topologies =
          GlobalComponentRegistry.componentOf(manager, ClusterTopologyManager.class);
      Field field = topologies.getClass().getDeclaredField("viewListener");
      field.setAccessible(true);
      Object listener = field.get(topologies);
      manager.removeListener(listener);

      dying.simulateCrash();
      await().atMost(SOON).until(() -> manager.getMembers().size() == 1);
      manager.addListener(listener);

      await().atMost(SOON).until(() -> coordinator.newest().view().members().size() == 1);
    }
  }
}
