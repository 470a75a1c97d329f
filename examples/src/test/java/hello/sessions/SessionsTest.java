package hello.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Session.class, Sessions.class})
class SessionsTest {

  @Test
  void a_session_outlives_its_node_and_ends_unused(TestCluster cluster) {
    Sessions before = cluster.node(0).get(Sessions.class);
    String cookie = before.login("ada");
    assertTrue(before.put(cookie, "cart", "tea").isPresent());
    TestNode host = cluster.nodeOf("session/" + Sessions.idOf(cookie));

    host.kill();
    Sessions sessions = cluster.another(host).get(Sessions.class);
    assertEquals(
        Optional.of(new Session.View("ada", Map.of("cart", "tea"))), sessions.find(cookie));

    cluster.elapse(Duration.ofMinutes(35));
    assertEquals(Optional.empty(), sessions.find(cookie));
    assertEquals(0, count(cluster.another(host)));
  }

  @Test
  void a_session_in_use_ends_after_twelve_hours(TestCluster cluster) {
    Sessions sessions = cluster.node(0).get(Sessions.class);
    String cookie = sessions.login("ada");
    for (int minutes = 20; minutes < 12 * 60; minutes += 20) {
      cluster.elapse(Duration.ofMinutes(20));
      assertTrue(sessions.find(cookie).isPresent());
    }
    cluster.elapse(Duration.ofMinutes(21));
    assertEquals(Optional.empty(), sessions.find(cookie));
    assertEquals(Optional.empty(), sessions.put(cookie, "cart", "tea"));
  }

  @Test
  void a_missing_invented_or_logged_out_cookie_creates_nothing(TestCluster cluster) {
    Sessions sessions = cluster.node(0).get(Sessions.class);
    String loggedOut = sessions.login("ada");
    cluster.node(1).get(Sessions.class).logout(loggedOut);

    for (String cookie : new String[] {null, "", "x".repeat(500), loggedOut}) {
      assertEquals(Optional.empty(), sessions.find(cookie));
      assertEquals(Optional.empty(), sessions.put(cookie, "cart", "tea"));
      sessions.logout(cookie);
    }
    assertEquals(0, count(cluster.node(0)));
  }

  @Test
  void a_session_refuses_to_grow_without_limit(TestCluster cluster) {
    Sessions sessions = cluster.node(0).get(Sessions.class);
    String cookie = sessions.login("ada");
    assertThrows(IllegalArgumentException.class, () -> sessions.put(cookie, "a", "x".repeat(2001)));
    for (int number = 0; number < 50; number++) {
      assertTrue(sessions.put(cookie, "name-" + number, "x".repeat(2000)).isPresent());
    }
    assertThrows(IllegalArgumentException.class, () -> sessions.put(cookie, "b", "x"));
    assertEquals(50, sessions.find(cookie).orElseThrow().attributes().size());
  }

  private static long count(TestNode node) {
    return node.supervisor().entities(Session.class).count();
  }
}
