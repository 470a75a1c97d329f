package io.supervised.engine.cluster;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.jgroups.GridTransport;
import io.supervised.engine.peer.FreePlaces;
import io.supervised.engine.peer.HostsDiscovery;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.tls.SharedSecret;
import io.supervised.engine.tls.Sockets;
import io.supervised.engine.tls.TlsSockets;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jgroups.Event;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.TP;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In an encrypted grid the end of a connection is all that tells of a death. */
@Tag("nodes")
class GridSuspicionTest {

  private static final String CLUSTER = "suspicion-test";

  private final List<NodePorts> places = FreePlaces.draw(2);
  private final Queue<Socket> made = new ConcurrentLinkedQueue<>();
  private final Suspicions suspicions = new Suspicions();
  private final GroupChannel observer = channel(places.get(0), "observer");
  private final GroupChannel other = channel(places.get(1), "other");

  GridSuspicionTest() throws Exception {
    observer
        .raw()
        .getProtocolStack()
        .insertProtocol(suspicions, ProtocolStack.Position.ABOVE, TP.class);
    observer.raw().connect(CLUSTER);
    other.raw().connect(CLUSTER);
    await().atMost(SOON).until(() -> observer.members().size() == 2);
  }

  private GroupChannel channel(NodePorts place, String name) throws Exception {
    Sockets sockets =
        TlsSockets.of(SharedSecret.of("known-to-both-of-them", CLUSTER, Clock.systemUTC()), name);
    return new GroupChannel(
        Stack.xml(new HostsDiscovery(place, places), place, places), name, new Kept(sockets));
  }

  @AfterEach
  void close() {
    other.close();
    observer.close();
  }

  @Test
  void whose_connection_ends_is_no_suspect_while_the_node_answers() throws Exception {
    List<Socket> ending = List.copyOf(made);
    for (Socket socket : ending) {
      socket.close();
    }
    await().atMost(SOON).until(() -> made.size() > ending.size());
    assertThat(observer.members()).hasSize(2);
    assertThat(suspicions.told).isEmpty();
  }

  @Test
  void a_node_that_has_ended_is_suspected() {
    other.cut();
    await().atMost(SOON).until(() -> !suspicions.told.isEmpty());
    await().atMost(SOON).until(() -> observer.members().size() == 1);
  }

  @Test
  void the_connection_to_a_member_stays_whose_address_is_not_known_yet() {
    GridTransport transport = (GridTransport) observer.raw().getProtocolStack().getTransport();
    await().atMost(SOON).until(() -> transport.getOpenConnections() == 1);
    transport.retainAll(List.of());
    assertThat(transport.getOpenConnections()).isEqualTo(1);
  }

  @Test
  void a_fenced_node_leaves_the_view_without_the_failure_detector() throws Exception {
    disableDetection();
    other
        .raw()
        .getProtocolStack()
        .insertProtocol(new DISCARD().discardAll(true), ProtocolStack.Position.ABOVE, TP.class);

    observer.suspect(Set.of(other.self()));

    await().atMost(SOON).until(() -> observer.members().size() == 1);
    other.cut();
  }

  @Test
  void a_member_leaves_the_view_when_another_process_takes_its_port() throws Exception {
    disableDetection();
    other.cut();
    GroupChannel successor = channel(places.get(1), "other");
    try {
      successor.raw().connect(CLUSTER);

      await()
          .atMost(SOON)
          .until(() -> observer.members().equals(Set.of(observer.self(), successor.self())));
    } finally {
      successor.close();
    }
  }

  private void disableDetection() {
    ProtocolStack stack = observer.raw().getProtocolStack();
    stack.removeProtocol(FD_ALL3.class);
    ((GridTransport) stack.getTransport()).enableSuspectEvents(false);
  }

  /** Hears what the transport tells. */
  private static final class Suspicions extends Protocol {

    private final Queue<Object> told = new ConcurrentLinkedQueue<>();

    @Override
    public Object up(Event event) {
      if (event.getType() == Event.SUSPECT) {
        told.add(event);
      }
      return super.up(event);
    }
  }

  /** Keeps the sockets that call others. */
  private final class Kept implements Sockets {

    private final Sockets sockets;

    Kept(Sockets sockets) {
      this.sockets = sockets;
    }

    @Override
    public Socket client() {
      Socket socket = sockets.client();
      made.add(socket);
      return socket;
    }

    @Override
    public ServerSocket server() throws IOException {
      return sockets.server();
    }

    @Override
    public ServerSocket provingServer() throws IOException {
      return sockets.provingServer();
    }

    @Override
    public Optional<String> peer(Socket socket) {
      return sockets.peer(socket);
    }

    @Override
    public boolean areSecure() {
      return true;
    }
  }
}
