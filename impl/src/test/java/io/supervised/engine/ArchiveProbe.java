package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.registry.ChildRegistry;
import java.time.Duration;
import java.util.List;

/** Drives and inspects a node whose passivated children live in a database, without waiting for its timers. */
public record ArchiveProbe(ClusterSupervisor supervisor) {

  public ChildRegistry registry() {
    return RegistryInspector.registry(supervisor.slot.current().orElseThrow());
  }

  /** Sweeps this node's segments once. The second sweep that finds an entry drops it. */
  public void sweep() {
    RegistryInspector.evictFromGrid(supervisor.slot.current().orElseThrow());
  }

  /** Waits until no node has a passivated child in the data grid, except for placed ones. */
  public static void archiveAll(List<ClusterSupervisor> nodes) {
    List<ArchiveProbe> probes = nodes.stream().map(ArchiveProbe::new).toList();
    await().atMost(SOON).pollDelay(Duration.ZERO).until(() -> {
      probes.forEach(ArchiveProbe::sweep);
      return probes.stream()
          .allMatch(probe -> probe.registry().listings().forEachResident((key, entry) -> {}) == 0);
    });
  }
}
