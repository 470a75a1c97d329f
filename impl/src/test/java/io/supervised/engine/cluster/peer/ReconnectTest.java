package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Leaving;
import io.supervised.engine.core.message.Time;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node with one simulated peer, whose connections the test controls. */
class ReconnectTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final NodePorts here = endpoints.get(0);
  private final NodePorts there = endpoints.get(1);
  private final NodeId neighbour = new NodeId(UUID.randomUUID());
  private final RawListener listener;

  ReconnectTest() throws IOException {
    listener = new RawListener(there.lifeAddress(), this::answerHello);
  }

  private void answerHello(Socket socket) throws IOException {
    Hello.readFrom(new DataInputStream(socket.getInputStream()));
    new Hello(TestNetwork.CLUSTER, MessageCodec.VERSION, neighbour, there.lifeAddress())
        .writeTo(new DataOutputStream(socket.getOutputStream()));
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
  }

  @Test
  void a_broken_connection_is_reestablished() throws IOException {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.LONG)) {
      await().atMost(SOON).until(() -> !node.events.isEmpty());
      assertThat(listener.accepted()).hasSize(1);
      ConnectAttempt.close(listener.accepted().get(0));
      await().atMost(SOON).untilAsserted(() -> {
        node.raw().send(neighbour, new Leaving(false));
        assertThat(listener.accepted().size()).isGreaterThan(1);
      });
    }
  }

  /** The peer may have lost the connection silently: a firewall dropped it, or the machine was power-cycled. */
  @Test
  void the_connection_to_a_silent_peer_is_replaced() throws IOException {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.SHORT)) {
      await().atMost(SOON).until(() -> listener.accepted().size() > 1);
      assertThat(isClosedByPeer(listener.accepted().get(0))).isTrue();
      assertThat(node.events).allMatch(event -> event.startsWith("met " + neighbour));
    }
  }

  /** The peer reconnects because it receives nothing: after a network partition, the outbound connection of either end may still be stalled. */
  @Test
  void a_peer_that_reconnects_gets_a_new_outbound_connection_too() throws IOException {
    List<Socket> inbound = new ArrayList<>();
    try (TestNetwork node = new TestNetwork(here, endpoints, Duration.ofSeconds(6))) {
      await().atMost(SOON).until(() -> !node.events.isEmpty());
      await().atMost(SOON).until(() -> {
        inbound.add(connectAsNeighbour());
        return listener.accepted().size() > 1;
      });
      assertThat(isClosedByPeer(listener.accepted().get(0))).isTrue();
      assertThat(node.events).allMatch(event -> event.startsWith("met " + neighbour));
    } finally {
      inbound.forEach(ConnectAttempt::close);
    }
  }

  @Test
  void a_peer_is_dialled_immediately_when_its_inbound_connection_closes() throws IOException {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.SHORT)) {
      await().atMost(SOON).until(() -> !node.events.isEmpty());
      Socket toNode = connectAsNeighbour();
      listener.close();
      toNode.close();
      await().atMost(SOON).until(() -> node.events.contains(TestNetwork.refused(there)));
    }
  }

  @Test
  void a_superseded_inbound_connection_is_closed_without_other_effects() throws Exception {
    try (TestNetwork node = new TestNetwork(here, endpoints, TestNetwork.SHORT);
        Socket lost = connectAsNeighbour();
        Socket next = connectAsNeighbour()) {
      DataOutputStream out = new DataOutputStream(next.getOutputStream());
      byte[] frame = MessageCodec.encode(new Leaving(false));
      out.writeInt(frame.length);
      out.write(frame);
      assertThat(isClosedByPeer(lost)).isTrue();
      await().atMost(SOON).until(() -> !node.received.isEmpty());
      listener.close();
      ConnectAttempt.close(next);
      await().atMost(SOON).until(() -> node.events.contains(TestNetwork.refused(there)));
    }
  }

  @Test
  void a_node_that_distrusts_refusals_ignores_a_proxy_that_answers_for_a_host() throws Exception {
    listener.close();
    byte[] proxy = "HTTP/1.1 502 Bad Gateway\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    try (RawListener between = new RawListener(
            there.lifeAddress(), socket -> socket.getOutputStream().write(proxy));
        TestNetwork node =
            new TestNetwork(TestNetwork.CLUSTER, here, endpoints, TestNetwork.SHORT, false)) {
      await().atMost(SOON).until(() -> between.accepted().size() > 4);
      assertThat(node.events).isEmpty();
    }
  }

  @Test
  void a_node_that_distrusts_refusals_ignores_a_node_of_another_cluster() throws Exception {
    listener.close();
    Hello other = new Hello("other", MessageCodec.VERSION, neighbour, there.lifeAddress());
    try (RawListener between = new RawListener(
            there.lifeAddress(),
            socket -> other.writeTo(new DataOutputStream(socket.getOutputStream())));
        TestNetwork node =
            new TestNetwork(TestNetwork.CLUSTER, here, endpoints, TestNetwork.SHORT, false)) {
      await().atMost(SOON).until(() -> between.accepted().size() > 4);
      assertThat(node.events).isEmpty();
    }
  }

  @Test
  void an_address_is_dialled_again_after_an_internal_error() throws Exception {
    AtomicInteger met = new AtomicInteger();
    PeerOptions options = new PeerOptions(
        TestNetwork.CLUSTER,
        here.lifeAddress(),
        List.of(there.lifeAddress()),
        TestNetwork.SHORT,
        true,
        () -> new Time(0, 0),
        "reconnect-test-",
        NodeSocketFactory.PLAIN,
        Optional.empty(),
        false);
    try (PeerNetwork node =
        new PeerNetwork(options, new NodeId(UUID.randomUUID()), new FailingEvents(met))) {
      node.open();
      await().dontCatchUncaughtExceptions().atMost(SOON).until(() -> met.get() > 2);
    }
  }

  /** Opens the peer's connection to the node. */
  private Socket connectAsNeighbour() throws IOException {
    Socket socket = new Socket(here.host(), here.lifeAddress().port());
    new Hello(TestNetwork.CLUSTER, MessageCodec.VERSION, neighbour, there.lifeAddress())
        .writeTo(new DataOutputStream(socket.getOutputStream()));
    Hello.readFrom(new DataInputStream(socket.getInputStream()));
    return socket;
  }

  private static boolean isClosedByPeer(Socket socket) throws IOException {
    socket.setSoTimeout((int) SOON.toMillis());
    return socket.getInputStream().read() < 0;
  }

  private record FailingEvents(AtomicInteger met) implements PeerEvents {

    @Override
    public void connected(Address address, NodeId node) {
      met.incrementAndGet();
      throw new IllegalStateException("no thread can be started, say");
    }

    @Override
    public void refused(Address address, Time begun) {}

    @Override
    public void foreign(Address address, Time begun) {}

    @Override
    public void received(NodeId from, Message message) {}
  }
}
