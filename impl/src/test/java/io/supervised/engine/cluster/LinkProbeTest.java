package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.patch.GridTransport;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Probes and isolation on two real data grids. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:broken-link")
class LinkProbeTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final List<TestGrid> grids = new ArrayList<>();
  private volatile Set<UUID> responding = Set.of();

  @BeforeEach
  void start() throws Exception {
    for (NodePorts endpoint : endpoints) {
      grids.add(new TestGrid(endpoint, endpoints, false));
    }
    GridPartitions.awaitCommonTopology(grids);
  }

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void an_isolated_coordinator_leaves_the_view_but_answers_probes_and_merges_again() {
    transport(0).isolate(true);

    await().atMost(SOON).untilAsserted(() -> {
      assertThat(probeFirstFromSecond()).containsExactly(grids.get(0).channel().self());
      assertThat(grids).allMatch(grid -> grid.newest().view().members().size() == 1);
    });
    grids.get(1).cache().put("meanwhile", TestFrames.running(2));
    transport(0).isolate(false);

    await().atMost(SOON).until(() -> grids.get(0).cache().containsKey("meanwhile"));
  }

  @Test
  void a_node_whose_transport_has_stopped_does_not_respond() {
    await().atMost(SOON).until(() -> !probeFirstFromSecond().isEmpty());

    grids.get(0).simulateCrash();

    await().atMost(SOON).until(() -> probeFirstFromSecond().isEmpty());
  }

  private Set<UUID> probeFirstFromSecond() {
    transport(1).probe(List.of(grids.get(0).member()), Duration.ZERO, nodes -> responding = nodes);
    return responding;
  }

  private GridTransport transport(int grid) {
    return grids.get(grid).channel().ownTransport().orElseThrow();
  }
}
