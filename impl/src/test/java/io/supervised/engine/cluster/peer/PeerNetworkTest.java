package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Leaving;
import io.supervised.engine.core.message.Message.Refuse;
import io.supervised.engine.core.message.Message.Report;
import io.supervised.engine.testing.ForkLock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(ForkLock.LOCK)
class PeerNetworkTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final NodePorts here = endpoints.get(0);
  private final NodePorts there = endpoints.get(1);
  private final List<TestNetwork> open = new ArrayList<>();

  @AfterEach
  void close() {
    open.forEach(TestNetwork::close);
  }

  @Test
  void two_nodes_connect_and_exchange_messages() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    a.send(b, new Refuse("from a"));
    b.send(a, new Refuse("from b"));
    await().atMost(SOON).until(() -> a.received.contains(new Refuse("from b")));
    await().atMost(SOON).until(() -> b.received.contains(new Refuse("from a")));
  }

  @Test
  void messages_arrive_in_the_order_in_which_they_were_sent() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    List<Message> sent = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      Message message = new Refuse("number " + i);
      sent.add(message);
      a.send(b, message);
    }
    await().atMost(SOON).untilAsserted(() -> assertThat(b.received).isEqualTo(sent));
  }

  @Test
  void the_largest_message_that_any_configuration_makes_arrives() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    TreeMap<Integer, GrantId> claims = new TreeMap<>();
    for (int segment = 0; segment < 65_536; segment++) {
      claims.put(segment, new GrantId(new Epoch(1, a.id()), segment));
    }
    Message report = new Report(new Epoch(2, b.id()), claims, true);
    a.send(b, report);
    await().atMost(SOON).until(() -> b.received.contains(report));
  }

  @Test
  void a_message_to_an_unconnected_incarnation_is_dropped() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    a.raw().send(new NodeId(UUID.randomUUID()), new Refuse("to nobody"));
    a.send(b, new Leaving(true));
    await().atMost(SOON).until(() -> !b.received.isEmpty());
    assertThat(b.received).containsExactly(new Leaving(true));
  }

  @Test
  void a_stopped_node_is_reported_as_a_refusal() throws IOException {
    // a closing node may answer once more; with a short lease, its silence soon causes another
    // attempt
    TestNetwork a = start(here, Duration.ofSeconds(3));
    TestNetwork b = start(there);
    awaitConnected(a, b);
    b.close();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(a.events)
            .containsSubsequence(TestNetwork.met(b), TestNetwork.refused(there)));
  }

  @Test
  void a_new_process_at_the_same_address_connects_as_a_new_incarnation() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    b.close();
    TestNetwork next = start(there);
    awaitConnected(a, next);
    assertThat(a.events).containsSubsequence(TestNetwork.met(b), TestNetwork.met(next));
    next.send(a, new Leaving(false));
    await().atMost(SOON).until(() -> a.received.contains(new Leaving(false)));
  }

  @Test
  @Tag("slow")
  void an_address_is_free_as_soon_as_its_node_has_closed() throws IOException {
    start(here);
    for (int incarnation = 0; incarnation < 100; incarnation++) {
      start(there).close();
    }
    start(there);
  }

  @Test
  void connected_nodes_keep_their_connections() throws IOException {
    for (int round = 0; round < 3; round++) {
      TestNetwork a = start(here);
      TestNetwork b = start(there);
      awaitConnected(a, b);
      exchange(a, b);
      int before = a.events.size() + b.events.size();
      exchange(a, b);
      assertThat(a.events.size() + b.events.size()).isEqualTo(before);
      a.close();
      b.close();
    }
  }

  /** Exchanges enough messages that a reconnection in the meantime would be reported. */
  private static void exchange(TestNetwork a, TestNetwork b) {
    for (int i = 0; i < 10; i++) {
      Message message = new Refuse("round " + i + " " + UUID.randomUUID());
      await().pollInterval(Duration.ofMillis(10)).atMost(SOON).until(() -> {
        a.send(b, message);
        b.send(a, message);
        return a.received.contains(message) && b.received.contains(message);
      });
    }
  }

  @Test
  void peers_connect_to_a_new_incarnation_of_the_same_process() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    NodeId next = new NodeId(UUID.randomUUID());
    b.raw().switchIncarnation(next);
    String connectedEvent = "met " + next + " at " + there.lifeAddress().port();
    await().atMost(SOON).until(() -> a.events.contains(connectedEvent));
    await().atMost(SOON).untilAsserted(() -> {
      a.raw().send(next, new Leaving(false));
      assertThat(b.received).contains(new Leaving(false));
    });
  }

  @Test
  void a_node_that_distrusts_refusals_reports_none() throws IOException {
    TestNetwork a = start(TestNetwork.CLUSTER, here, false);
    TestNetwork b = start(there);
    awaitConnected(a, b);
    b.close();
    TestNetwork next = start(there);
    awaitConnected(a, next);
    assertThat(a.events).noneMatch(event -> event.startsWith("refused"));
  }

  @Test
  void a_node_of_another_cluster_is_foreign_on_both_sides() throws IOException {
    TestNetwork a = start(here);
    TestNetwork b = start("another", there, true);
    await().atMost(SOON).until(() -> a.events.contains(TestNetwork.foreign(there)));
    await().atMost(SOON).until(() -> b.events.contains(TestNetwork.foreign(here)));
    a.raw().send(b.id(), new Leaving(true));
    assertThat(a.events).noneMatch(event -> event.startsWith("met"));
    assertThat(b.received).isEmpty();
  }

  private TestNetwork start(NodePorts endpoint) throws IOException {
    return start(TestNetwork.CLUSTER, endpoint, true);
  }

  private TestNetwork start(String cluster, NodePorts endpoint, boolean trustsRefusals)
      throws IOException {
    return opened(new TestNetwork(cluster, endpoint, endpoints, TestNetwork.LONG, trustsRefusals));
  }

  private TestNetwork start(NodePorts endpoint, Duration lease) throws IOException {
    return opened(new TestNetwork(endpoint, endpoints, lease));
  }

  private TestNetwork opened(TestNetwork network) {
    open.add(network);
    return network;
  }

  private static void awaitConnected(TestNetwork a, TestNetwork b) {
    await().atMost(SOON).until(() -> a.events.contains(TestNetwork.met(b)));
    await().atMost(SOON).until(() -> b.events.contains(TestNetwork.met(a)));
  }
}
