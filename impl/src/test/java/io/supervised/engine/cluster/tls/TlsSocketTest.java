package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client socket whose server never responds. */
class TlsSocketTest {

  private final ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Socket socket = TlsSocketFactory.of(TestSecrets.USUAL, "node").client();

  TlsSocketTest() throws Exception {}

  @AfterEach
  void close() throws Exception {
    silent.close(); // also ends the connection, if the test could not close it
    threads.shutdownNow();
  }

  @Test
  void a_socket_can_be_closed_during_the_handshake() throws Exception {
    socket.setSoTimeout(Math.toIntExact(SOON.multipliedBy(2).toMillis()));
    socket.connect(silent.getLocalSocketAddress());
    Socket other = silent.accept();
    CompletableFuture<Boolean> refused =
        CompletableFuture.supplyAsync(this::handshakeFails, threads);
    assertThat(other.getInputStream().read()).isNotNegative(); // the handshake has begun
    CompletableFuture.runAsync(this::closeSocket, threads)
        .get(SOON.toMillis(), TimeUnit.MILLISECONDS);
    assertThat(refused.get(SOON.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
    other.close();
  }

  private boolean handshakeFails() {
    try {
      socket.getInputStream();
      return false;
    } catch (Exception ended) {
      return true;
    }
  }

  private void closeSocket() {
    try {
      socket.close();
    } catch (Exception unclean) {
      throw new AssertionError(unclean);
    }
  }
}
