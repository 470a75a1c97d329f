package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestTimeouts;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class AwaitedNodesTest {

  private final List<NodePorts> places = FreeEndpoints.draw(3);
  private final LogCapture log = new LogCapture();

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void the_first_of_three_listed_nodes_logs_the_nodes_that_it_waits_for() {
    try (ClusterSupervisor first = node(0);
        ClusterSupervisor second = node(1)) {
      Thread starting = new Thread(first::start, "first"); // its log is captured
      starting.start();
      await().atMost(SOON).until(() -> !log.with("SUPV00290").isEmpty());
      assertThat(log.with("SUPV00290"))
          .singleElement()
          .asString()
          .contains("Node 'first'", "'awaiting-test'", places.subList(1, 3).toString());
      second.start();
      await().atMost(SOON).until(() -> !starting.isAlive());
      assertThat(first.nodes()).hasSize(2);
    }
  }

  private ClusterSupervisor node(int number) {
    HostsDiscovery discovery = new HostsDiscovery(places.get(number), places);
    return new ClusterSupervisor(
        Configuration.defaults()
            .in(new ClusterOptions("awaiting-test", discovery, 64, false, TestTimeouts.START))
            .named(number == 0 ? "first" : "second"),
        List.of(),
        SupervisorListener.NONE,
        AwaitedNodesTest.class.getClassLoader());
  }
}
