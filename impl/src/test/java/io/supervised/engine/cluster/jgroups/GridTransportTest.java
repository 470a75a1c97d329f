package io.supervised.engine.cluster.jgroups;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.GroupChannel;
import io.supervised.engine.cluster.Stack;
import io.supervised.engine.peer.FreePlaces;
import io.supervised.engine.peer.HostsDiscovery;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.tls.Sockets;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A grid with a neighbour from which nothing ever comes. */
class GridTransportTest {

  private final List<NodePorts> places = FreePlaces.draw(2);
  private final ServerSocket mute =
      new ServerSocket(places.get(1).port(), 5, InetAddress.getLoopbackAddress());
  private final IpAddress neighbour =
      new IpAddress(InetAddress.getLoopbackAddress(), places.get(1).port());
  private final GroupChannel channel = new GroupChannel(
      Stack.xml(new HostsDiscovery(places.get(0), places), places.get(0), places),
      "grid",
      Sockets.PLAIN);

  GridTransportTest() throws Exception {}

  @AfterEach
  void close() throws Exception {
    channel.close();
    mute.close();
  }

  @Test
  void a_connection_is_closed_once_it_is_silent_and_the_next_message_makes_another()
      throws Exception {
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
  void a_connection_by_which_nothing_comes_is_given_up() throws Exception {
    GridTransport transport = (GridTransport) channel.raw().getProtocolStack().getTransport();
    channel.raw().connect("grid-transport-test");
    transport.send(neighbour, new byte[1], 0, 1);
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 1);
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 0);
  }
}
