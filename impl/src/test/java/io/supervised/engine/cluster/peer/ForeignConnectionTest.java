package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Leaving;
import io.supervised.engine.testing.LogCapture;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Foreign processes that connect to a node, or listen at the address of another node. */
class ForeignConnectionTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final NodePorts elsewhere = endpoints.get(2);
  private final LogCapture log = new LogCapture("io.supervised.peer");
  private final TestNetwork a;
  private final TestNetwork b;

  ForeignConnectionTest() throws IOException {
    a = new TestNetwork(endpoints.get(0), endpoints, TestNetwork.SHORT);
    b = new TestNetwork(endpoints.get(1), endpoints, TestNetwork.SHORT);
  }

  @BeforeEach
  void awaitConnected() {
    await().atMost(SOON).until(() -> a.events.contains(TestNetwork.met(b)));
    await().atMost(SOON).until(() -> b.events.contains(TestNetwork.met(a)));
    a.events.clear();
  }

  @AfterEach
  void close() {
    a.close();
    b.close();
    log.close();
  }

  @Test
  void random_bytes_do_no_harm() throws IOException {
    SplittableRandom random = new SplittableRandom(4711);
    for (int round = 0; round < 50; round++) {
      byte[] noise = new byte[1 + random.nextInt(3_000)];
      random.nextBytes(noise);
      try (Socket socket = connect()) {
        socket.getOutputStream().write(noise);
      }
    }
    assertNodesStillCommunicate();
    assertThat(log.with("SUPV00271", "SUPV00276")).isEmpty();
  }

  @Test
  void a_client_of_another_protocol_is_disconnected() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(isClosedByPeer(socket)).isTrue();
    }
    assertNodesStillCommunicate();
  }

  @Test
  void a_client_that_sends_nothing_is_disconnected() throws IOException {
    try (Socket socket = connect()) {
      assertThat(isClosedByPeer(socket)).isTrue();
    }
    assertNodesStillCommunicate();
  }

  @Test
  void malformed_messages_close_their_connection_and_are_logged_once() throws IOException {
    for (int round = 0; round < 3; round++) {
      try (Socket socket = connectAs(elsewhere)) {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(4);
        out.writeInt(0x7f7f7f7f);
        assertThat(isClosedByPeer(socket)).isTrue();
      }
    }
    await().atMost(SOON).until(() -> !log.with("SUPV00271").isEmpty());
    assertThat(log.with("SUPV00271"))
        .singleElement()
        .asString()
        .startsWith("WARN")
        .contains(elsewhere.lifeAddress().toString());
    assertNodesStillCommunicate();
  }

  @Test
  void a_frame_that_is_too_large_or_negative_ends_its_connection() throws IOException {
    for (int length : new int[] {Integer.MAX_VALUE, 1 << 28, -1}) {
      try (Socket socket = connectAs(elsewhere)) {
        new DataOutputStream(socket.getOutputStream()).writeInt(length);
        assertThat(isClosedByPeer(socket)).as("length %d", length).isTrue();
      }
    }
    assertNodesStillCommunicate();
  }

  @Test
  void a_node_of_another_version_is_logged_once_and_is_neither_connected_nor_absent()
      throws Exception {
    int version = MessageCodec.VERSION + 1;
    try (RawListener newer = new RawListener(elsewhere.lifeAddress(), socket -> {
      Hello.readFrom(new DataInputStream(socket.getInputStream()));
      hello(elsewhere, version).writeTo(new DataOutputStream(socket.getOutputStream()));
    })) {
      await().atMost(SOON).until(() -> log.with("SUPV00270").size() == 2);
      awaitMoreConnectionsTo(newer);
      assertThat(a.events)
          .noneMatch(event -> event.contains("at " + elsewhere.lifeAddress().port()));
      assertThat(log.with("SUPV00270")).hasSize(2).allMatch(line -> line.contains("version 2"));
    }
  }

  /** Also discards the events that were recorded before. */
  private void awaitMoreConnectionsTo(RawListener listener) {
    a.events.clear();
    int before = listener.accepted().size();
    await().atMost(SOON).until(() -> listener.accepted().size() > before + 6);
  }

  /** As behind a forwarding proxy, whose refusals and answers are not those of the node. */
  @Test
  void a_node_that_answers_for_another_address_is_logged_once_and_is_neither_connected_nor_absent()
      throws Exception {
    try (RawListener between = new RawListener(elsewhere.lifeAddress(), socket -> {
      Hello.readFrom(new DataInputStream(socket.getInputStream()));
      hello(endpoints.get(1), MessageCodec.VERSION)
          .writeTo(new DataOutputStream(socket.getOutputStream()));
    })) {
      await().atMost(SOON).until(() -> log.with("SUPV00278").size() == 2);
      awaitMoreConnectionsTo(between);
      assertThat(a.events)
          .noneMatch(event -> event.contains("at " + elsewhere.lifeAddress().port()));
      assertThat(log.with("SUPV00278"))
          .hasSize(2)
          .allMatch(line -> line.contains(elsewhere.lifeAddress().toString()));
    }
  }

  @Test
  void a_process_with_another_protocol_is_foreign() throws IOException {
    try (RawListener server = new RawListener(
        elsewhere.lifeAddress(),
        socket ->
            socket.getOutputStream().write("220 mail\r\n".getBytes(StandardCharsets.US_ASCII)))) {
      await().atMost(SOON).until(() -> a.events.contains(TestNetwork.foreign(elsewhere)));
      assertThat(server.accepted()).isNotEmpty();
    }
    assertNodesStillCommunicate();
  }

  private void assertNodesStillCommunicate() {
    Message farewell = new Leaving(true);
    await().atMost(SOON).until(() -> {
      a.send(b, farewell);
      b.send(a, farewell);
      return a.received.contains(farewell) && b.received.contains(farewell);
    });
    assertThat(a.received).containsOnly(farewell);
    assertThat(a.events)
        .doesNotContain(
            TestNetwork.refused(endpoints.get(1)), TestNetwork.foreign(endpoints.get(1)));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(a.address().host(), a.address().port());
    socket.setSoTimeout((int) SOON.toMillis());
    return socket;
  }

  /** Opens a connection and exchanges hellos. */
  private Socket connectAs(NodePorts as) throws IOException {
    Socket socket = connect();
    hello(as, MessageCodec.VERSION).writeTo(new DataOutputStream(socket.getOutputStream()));
    Hello.readFrom(new DataInputStream(socket.getInputStream()));
    return socket;
  }

  private static Hello hello(NodePorts as, int version) {
    return new Hello(TestNetwork.CLUSTER, version, new NodeId(UUID.randomUUID()), as.lifeAddress());
  }

  private static boolean isClosedByPeer(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (java.net.SocketTimeoutException stillThere) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }
}
