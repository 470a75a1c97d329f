package io.supervised.engine.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order in which a single accepting thread gets connections. */
@Tag("proves:trust")
class AuthenticatingServerSocketTest {

  private final NodeSocketFactory sockets = TlsSocketFactory.of(TestSecrets.USUAL, "node");
  private final List<Socket> open = new ArrayList<>();
  private final ExecutorService node = Executors.newSingleThreadExecutor();

  @AfterEach
  void end() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
    node.shutdownNow();
  }

  @Test
  void a_node_is_accepted_before_clients_that_send_nothing() throws Exception {
    assertThat(isNodeFirst(sockets.gridServer())).isTrue();
  }

  @Test
  void an_ordinary_server_socket_accepts_the_idle_clients_first() throws Exception {
    assertThat(isNodeFirst(sockets.server())).isFalse();
  }

  private boolean isNodeFirst(ServerSocket server) throws Exception {
    try (server) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      for (int idleClient = 0; idleClient < 20; idleClient++) {
        connect(new Socket(), server);
      }
      Socket caller = connect(sockets.client(), server);
      var _ = node.submit(() -> caller.getOutputStream());
      Socket first = server.accept();
      open.add(first);
      return first.getPort() == caller.getLocalPort();
    }
  }

  private Socket connect(Socket socket, ServerSocket server) throws IOException {
    open.add(socket);
    socket.connect(server.getLocalSocketAddress());
    return socket;
  }
}
