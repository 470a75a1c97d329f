package io.supervised.engine.segment.hosting;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.testing.TestNodes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class HostedSegmentTest {

  /** The listener's factory hands the segment to the problem list, which other threads read. */
  @Test
  void a_segment_is_complete_when_its_passivation_listener_is_created() {
    try (TestNodes nodes = new TestNodes("hosted-segment-test")) {
      ClusterSupervisor leaving = nodes.start("leaving");
      ClusterSupervisor staying = nodes.start("staying");
      List<SegmentSupervisor> seen = new CopyOnWriteArrayList<>();
      DeliveryControl.node(staying)
          .orElseThrow()
          .parts()
          .hosting
          .segments
          .setPassivation(segment -> {
            seen.add(segment.supervisor());
            return new IgnoringListener();
          });

      leaving.close();

      await().atMost(SOON).until(() -> !seen.isEmpty());
      assertThat(seen).doesNotContainNull();
    }
  }

  private static final class IgnoringListener implements PassivationListener {
    @Override
    public void passivated(String child, ChildEntry entry) {}

    @Override
    public void written(String child, ChildEntry entry) {}

    @Override
    public void invalidate() {}
  }
}
