package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestNodes.RecordingListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes with a secret, and hundreds of connections from clients without it. */
@Tag("proves:trust")
@Tag("nodes")
class UnauthenticatedConnectionsTest {

  private static final int EACH = 200;

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes("strangers-test");
  private final List<Socket> sockets = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    nodes.close();
    log.close();
  }

  private ClusterSupervisor start(String name, RecordingListener recorder) {
    ClusterOptions options = nodes.options().with(TestSecrets.USUAL);
    return nodes.start(name, options, recorder);
  }

  @Test
  void unauthenticated_connections_evict_no_node_block_no_join_and_are_closed() {
    RecordingListener recorder = new RecordingListener();
    ClusterSupervisor first = start("first", recorder);
    start("second", new RecordingListener());
    await().atMost(SOON).until(() -> first.nodes().size() == 2);
    for (int count = 0; count < EACH; count++) {
      connectToAllPorts();
    }
    assertThat(sockets).hasSizeGreaterThan(4 * EACH);
    start("third", new RecordingListener());
    await().atMost(SOON).until(() -> first.nodes().size() == 3);
    assertThat(recorder.entries()).noneMatch(entry -> entry.startsWith("down"));
    await()
        .atMost(SOON)
        .until(() -> sockets.stream().allMatch(UnauthenticatedConnectionsTest::isClosedByPeer));
    assertThat(log.with("SUPV00280")).as("one for each reason").hasSizeBetween(1, 10);
  }

  /** Opens three connections to each port of each node: a silent one, one with another protocol, and one with random bytes. */
  private void connectToAllPorts() {
    byte[] noise = new byte[random.nextInt(1, 2_000)];
    random.nextBytes(noise);
    ports().forEach(port -> {
      connectAndSend(port, new byte[0]);
      connectAndSend(port, "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      connectAndSend(port, noise);
    });
  }

  private Stream<InetSocketAddress> ports() {
    return nodes.options().discovery().endpoints().stream()
        .flatMap(place -> Stream.of(
            new InetSocketAddress(place.host(), place.port()),
            new InetSocketAddress(place.host(), place.port() + NodePorts.LIFE_OFFSET)));
  }

  private void connectAndSend(InetSocketAddress port, byte[] payload) {
    Socket socket = new Socket();
    try {
      socket.connect(port);
      sockets.add(socket);
      socket.getOutputStream().write(payload);
    } catch (IOException refused) {
      // no node has this port, or it has already closed the connection
    }
  }

  private static boolean isClosedByPeer(Socket socket) {
    try {
      socket.setSoTimeout(1);
      socket.getInputStream().readAllBytes();
      return true;
    } catch (SocketTimeoutException open) {
      return false;
    } catch (IOException broken) {
      return true;
    }
  }
}
