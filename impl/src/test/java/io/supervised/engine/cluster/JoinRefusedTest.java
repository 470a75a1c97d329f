package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.StartupException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestNodes.RecordingListener;
import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
class JoinRefusedTest {

  private final TestNodes nodes = new TestNodes("refusal-test");
  private final RecordingListener recorder = new RecordingListener();

  @BeforeEach
  void a_cluster_of_one() {
    nodes.start("first", nodes.options(), recorder);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void a_peer_with_other_segments_is_refused_with_both_values() {
    ClusterOptions ours = nodes.options();
    ClusterOptions other =
        new ClusterOptions(ours.name(), ours.discovery(), 128, false, ours.startTimeout());
    assertThatThrownBy(() -> nodes.start("second", other, SupervisorListener.NONE))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("SUPV00020")
        .hasMessageContaining("supervised.segments is 128 here and 64 there")
        .hasMessageContaining("node 'first'");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_with_another_port_range_is_refused_with_the_name_of_that_setting() {
    ClusterOptions ours = nodes.options();
    int port = ours.discovery().endpoints().get(0).port();
    ClusterOptions other = new ClusterOptions(
        ours.name(), new LocalDiscovery(port, TestPorts.NODES - 1), 64, false, ours.startTimeout());
    assertThatThrownBy(() -> nodes.start("second", other, SupervisorListener.NONE))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.transport.port-range is 127.0.0.1:" + port + "-")
        .hasMessageNotContaining("supervised.quorum.size");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_with_another_registry_is_refused_with_both_values() {
    ClusterOptions ours = nodes.options();
    ClusterOptions other =
        new ClusterOptions(ours.name(), ours.discovery(), 64, true, ours.startTimeout());
    assertThatThrownBy(() -> nodes.start("second", other, SupervisorListener.NONE))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.registry is distributed here and replicated there");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_with_a_store_which_starts_its_data_earlier_is_refused_as_well(
      @TempDir Path directory) {
    ClusterOptions ours = nodes.options();
    ClusterOptions other = new ClusterOptions(
            ours.name(), ours.discovery(), 128, false, ours.startTimeout())
        .with(Store.in(directory, ours.name(), 128, false, Clock.systemUTC()));
    assertThatThrownBy(() -> nodes.start("second", other, SupervisorListener.NONE))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.segments is 128");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_with_a_name_that_is_taken_is_refused() {
    assertThatThrownBy(() -> nodes.start("first"))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.node.name 'first'");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_with_other_eligible_nodes_is_refused() {
    assertThatThrownBy(
            () -> nodes.start("second", new PlacementOptions(Set.of(), Set.of("second"))))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("supervised.nodes.eligible is second here and all there");
    assertFirstNodeUndisturbed();
  }

  @Test
  void a_peer_below_the_format_level_of_the_cluster_is_refused() {
    OwnershipOptions usual = LONG_LEASE;
    Configuration older = nodes
        .configuration()
        .with(new OwnershipOptions(
            usual.lease(),
            usual.quorum(),
            usual.trustsRefusals(),
            usual.available(),
            usual.tieBreaker(),
            usual.waitForSilent(),
            FormatGate.CURRENT - 1))
        .named("second");
    assertThatThrownBy(() -> nodes.start(older))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV00020", "supervised.cluster.format-level");
    assertFirstNodeUndisturbed();
  }

  /** No event reports the refused node, and the next node can join. */
  private void assertFirstNodeUndisturbed() {
    nodes.start("third");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(recorder.entries()).isEqualTo(List.of("up first", "up third")));
  }
}
