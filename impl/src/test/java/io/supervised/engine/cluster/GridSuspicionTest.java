package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.patch.GridTransport;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.cluster.tls.TestSecrets;
import io.supervised.engine.cluster.tls.TlsSocketFactory;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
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

/** In an encrypted grid, a closed connection is the only immediate sign of a crash. */
@Tag("nodes")
class GridSuspicionTest {

  private static final String CLUSTER = "suspicion-test";

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final Queue<Socket> clientSockets = new ConcurrentLinkedQueue<>();
  private final SuspicionRecorder suspicions = new SuspicionRecorder();
  private final GroupChannel observer = channel(endpoints.get(0), "observer");
  private final GroupChannel other = channel(endpoints.get(1), "other");

  GridSuspicionTest() throws Exception {
    observer
        .raw()
        .getProtocolStack()
        .insertProtocol(suspicions, ProtocolStack.Position.ABOVE, TP.class);
    observer.raw().connect(CLUSTER);
    other.raw().connect(CLUSTER);
    await().atMost(SOON).until(() -> observer.members().size() == 2);
  }

  private GroupChannel channel(NodePorts endpoint, String name) throws Exception {
    NodeSocketFactory sockets = TlsSocketFactory.of(TestSecrets.USUAL, name);
    return new GroupChannel(
        JGroupsStack.xml(new HostsDiscovery(endpoint, endpoints), endpoint, endpoints, false),
        name,
        new RecordingSocketFactory(sockets));
  }

  @AfterEach
  void close() {
    other.close();
    observer.close();
  }

  @Test
  void a_closed_connection_raises_no_suspicion_if_the_node_still_responds() throws Exception {
    List<Socket> ending = List.copyOf(clientSockets);
    for (Socket socket : ending) {
      socket.close();
    }
    await().atMost(SOON).until(() -> clientSockets.size() > ending.size());
    assertThat(observer.members()).hasSize(2);
    assertThat(suspicions.events).isEmpty();
  }

  @Test
  void a_crashed_node_is_suspected() {
    other.simulateCrash();
    await().atMost(SOON).until(() -> !suspicions.events.isEmpty());
    await().atMost(SOON).until(() -> observer.members().size() == 1);
  }

  @Test
  void the_connection_to_a_member_is_kept_while_its_address_is_unknown() {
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
    other.simulateCrash();
  }

  @Test
  void a_dead_member_leaves_the_view_without_the_failure_detector() {
    disableDetection();
    other.simulateCrash();

    await().atMost(SOON).until(() -> {
      observer.removeDead(other.self());
      return observer.members().size() == 1;
    });
  }

  @Test
  void a_member_leaves_the_view_when_another_process_takes_its_port() throws Exception {
    disableDetection();
    other.simulateCrash();
    GroupChannel successor = channel(endpoints.get(1), "other");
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

  /** Records the suspicions that the transport raises. */
  private static final class SuspicionRecorder extends Protocol {

    private final Queue<Object> events = new ConcurrentLinkedQueue<>();

    @Override
    public Object up(Event event) {
      if (event.getType() == Event.SUSPECT) {
        events.add(event);
      }
      return super.up(event);
    }
  }

  /** Records the client sockets. */
  private final class RecordingSocketFactory implements NodeSocketFactory {

    private final NodeSocketFactory sockets;

    RecordingSocketFactory(NodeSocketFactory sockets) {
      this.sockets = sockets;
    }

    @Override
    public Socket client() {
      return sockets.client();
    }

    @Override
    public Socket gridClient() throws IOException {
      Socket socket = sockets.gridClient();
      clientSockets.add(socket);
      return socket;
    }

    @Override
    public ServerSocket server() throws IOException {
      return sockets.server();
    }

    @Override
    public ServerSocket gridServer() throws IOException {
      return sockets.gridServer();
    }

    @Override
    public Optional<String> peerName(Socket socket) {
      return sockets.peerName(socket);
    }

    @Override
    public boolean isSecure() {
      return true;
    }
  }
}
