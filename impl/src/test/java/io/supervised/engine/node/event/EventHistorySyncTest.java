package io.supervised.engine.node.event;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.Lamp;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The event history reaches nodes that joined later, and outlives the nodes that recorded it. */
@Tag("nodes")
class EventHistorySyncTest {

  private static final SupervisedBean LAMP =
      SupervisedBean.of("lamp", Lamp.class, InstanceFactory.of(Lamp::new));

  private final TestNodes nodes = new TestNodes("shared-past-test");
  private final int port = TestPorts.draw();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  private ClusterSupervisor start(String name) {
    return nodes.start(new AdminOptions(port, "127.0.0.1", Optional.empty(), false), name, LAMP);
  }

  /** Returns a node's explanation for that time, without the part about the present. */
  private static String explain(ClusterSupervisor node, Instant at) throws IOException {
    URI question = URI.create(node.adminUrl().orElseThrow() + "api/children/lamp?at=" + at);
    try (InputStream answer = question.toURL().openStream()) {
      String whole = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      return whole.substring(whole.indexOf("\"then\":"));
    }
  }

  @Test
  void a_node_knows_the_history_before_its_join_and_why_others_left() throws Exception {
    ClusterSupervisor first = start("first");
    await()
        .atMost(SOON)
        .until(() -> explain(first, Instant.now()).contains("\"node\":\"first\",\"since\""));
    Instant then = Instant.now();
    ClusterSupervisor second = start("second");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(explain(second, then)).contains("\"node\":\"first\",\"since\""));
    first.close();
    ClusterSupervisor third = start("third");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(explain(third, then))
            .contains("\"node\":\"first\",\"since\"", "node first leaves"));
  }
}
