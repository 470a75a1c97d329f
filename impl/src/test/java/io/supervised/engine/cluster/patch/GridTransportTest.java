package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.JGroupsStack;
import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A grid with a peer that never sends anything. */
@Tag("slow")
class GridTransportTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final ServerSocket unresponsive =
      new ServerSocket(endpoints.get(1).port(), 5, InetAddress.getLoopbackAddress());
  private final IpAddress neighbour =
      new IpAddress(InetAddress.getLoopbackAddress(), endpoints.get(1).port());
  private final GroupChannel channel = new GroupChannel(
      JGroupsStack.xml(
          new HostsDiscovery(endpoints.get(0), endpoints), endpoints.get(0), endpoints, false),
      "grid",
      NodeSocketFactory.PLAIN);

  GridTransportTest() throws Exception {}

  @AfterEach
  void close() throws Exception {
    channel.close();
    unresponsive.close();
  }

  @Test
  void a_silent_connection_is_closed_and_the_next_message_reconnects() throws Exception {
    GridTransport transport = (GridTransport) channel.raw().getProtocolStack().getTransport();
    channel.raw().connect("grid-transport-test");
    transport.send(neighbour, new byte[1], 0, 1);
    assertThat(transport.closeSilent(neighbour)).isFalse();
    await().atMost(SOON).until(() -> transport.closeSilent(neighbour));
    assertThat(transport.closeSilent(neighbour)).isFalse();
    transport.send(neighbour, new byte[1], 0, 1);
    await().atMost(SOON).until(() -> transport.closeSilent(neighbour));
  }

  @Test
  void a_connection_without_incoming_traffic_is_closed() throws Exception {
    GridTransport transport = (GridTransport) channel.raw().getProtocolStack().getTransport();
    channel.raw().connect("grid-transport-test");
    transport.send(neighbour, new byte[1], 0, 1);
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 1);
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 0);
  }

  @Test
  @Tag("gate")
  void a_connection_that_completes_during_the_stop_is_closed() throws Exception {
    channel.raw().connect("grid-transport-test");
    SocketFactory sockets = channel.raw().getProtocolStack().getTransport().getSocketFactory();
    try (Socket late = sockets.createSocket("late")) {
      late.connect(unresponsive.getLocalSocketAddress());
      channel.close();
      assertThat(late.isClosed()).isTrue();
    }
    assertThatIOException().isThrownBy(() -> sockets.createSocket("later"));
  }

  /** Neither the send nor the close may wait for the full socket. */
  @Test
  void a_connection_whose_peer_has_stopped_reading_is_closed() throws Exception {
    GridTransport transport = (GridTransport) channel.raw().getProtocolStack().getTransport();
    channel.raw().connect("grid-transport-test");
    transport.send(neighbour, new byte[1], 0, 1);
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 1);
    byte[] large = new byte[16 << 20];
    transport.send(neighbour, large, 0, large.length);

    await().atMost(SOON).until(() -> transport.closeSilent(neighbour));
  }
}
