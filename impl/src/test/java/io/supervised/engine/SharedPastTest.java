package io.supervised.engine;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.options.AdminOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The past is known also to nodes that were not there, and after those that were have gone. */
@Tag("nodes")
class SharedPastTest {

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

  /** What a node says of that time, without what it says of now. */
  private static String explain(ClusterSupervisor node, Instant at) throws IOException {
    URI question = URI.create(node.adminUrl().orElseThrow() + "api/children/lamp?at=" + at);
    try (InputStream answer = question.toURL().openStream()) {
      String whole = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      return whole.substring(whole.indexOf("\"then\":"));
    }
  }

  @Test
  void a_node_knows_what_was_before_it_and_why_others_have_gone() throws Exception {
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
