package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.StopReason;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.node.Node;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that regains its lease may open the segments that it grants to itself before it reports the quorum. */
@Tag("nodes")
class RegainedLeaseTest {

  private static final String CHILD = "c-0";

  private final TestNodes nodes = new TestNodes("regained-lease-test");
  private ClusterSupervisor supervisor;
  private Node node;

  @BeforeEach
  void startNode() {
    supervisor = nodes.start("a", StoredCounter.bean(Durability.EACH_CALL));
    node = supervisor.slot.current().orElseThrow();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void a_child_that_starts_before_the_quorum_is_reported_takes_calls() {
    StoredCounter.add(supervisor, CHILD, 1);
    LiveChild first = running().orElseThrow();

    node.segments().onLeaseExpiring();
    node.segments().close(node.directory().segmentOf(CHILD)); // the core opens it again
    await().atMost(SOON).until(() -> running().filter(next -> next != first).isPresent());
    node.segments().onQuorumRegained();

    assertThat(running().orElseThrow().stopReason()).isEmpty();
    assertThat(StoredCounter.add(supervisor, CHILD, 1)).isEqualTo(2);
  }

  @Test
  void a_child_that_starts_before_its_segment_closes_has_lost_the_lease() {
    await()
        .atMost(SOON)
        .until(() -> node.segments().held().size() > nodes.options().segments());
    node.segments().onLeaseExpiring();

    supervisor.startChild(ChildSpec.of(StoredCounter.class).named(CHILD).build());

    await().atMost(SOON).until(() -> running().isPresent());
    assertThat(running().orElseThrow().stopReason()).contains(StopReason.QUORUM_LOSS);
  }

  private Optional<LiveChild> running() {
    return node.host().find(CHILD).filter(LiveChild::isRunning);
  }
}
