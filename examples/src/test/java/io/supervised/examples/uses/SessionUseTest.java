package io.supervised.examples.uses;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervisor;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link Session} on three nodes, of which one dies. */
@Tag("nodes")
@SupervisedCluster(
    discovery = false,
    beans = Session.class,
    settings = "supervised.bean.session.expire-after=PT10S")
class SessionUseTest {

  @Test
  void a_session_outlives_its_node_and_ends_unused(TestCluster cluster) {
    cluster
        .node(0)
        .supervisor()
        .child(Session.class, "session-ada")
        .run(session -> session.put("cart", "tea"));
    TestNode host = cluster.nodeOf("session-ada");
    host.kill();
    Supervisor other = cluster.another(host).supervisor();
    assertThat(other.child(Session.class, "session-ada").proxy().get("cart")).contains("tea");
    await().atMost(SOON).until(() -> other.find("session-ada").isEmpty());
    assertThat(other.child(Session.class, "session-ada").proxy().get("cart")).isEmpty();
  }
}
