package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The outcome of a connection between two nodes, as each of them sees it.
 *
 * @param initiator "hello" if the connecting node has received that, otherwise the reason for the failure
 * @param acceptor the same for the accepting node
 */
record TlsExchange(String initiator, String acceptor) {

  private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final Executor THREADS = task -> {
    Thread thread = new Thread(task, "talk-test");
    thread.setDaemon(true);
    thread.start();
  };

  /** Sends one greeting in each direction. */
  static TlsExchange between(NodeSocketFactory initiator, NodeSocketFactory acceptor)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    try (ServerSocket server = acceptor.server()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      CompletableFuture<String> answer =
          CompletableFuture.supplyAsync(() -> outcome(() -> runServer(server)), THREADS);
      String clientOutcome = outcome(() -> runClient(initiator, server.getLocalPort()));
      return new TlsExchange(clientOutcome, answer.get(SOON.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  /** Opens and uses a connection. */
  private interface Side {
    byte[] run() throws IOException;
  }

  private static String outcome(Side side) {
    try {
      return new String(side.run(), StandardCharsets.US_ASCII);
    } catch (IOException failed) {
      return HandshakeFailure.reason(failed).orElse("ended");
    }
  }

  private static byte[] runClient(NodeSocketFactory initiator, int port) throws IOException {
    try (Socket socket = initiator.client()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(HELLO);
      return socket.getInputStream().readNBytes(HELLO.length);
    }
  }

  private static byte[] runServer(ServerSocket server) throws IOException {
    try (Socket socket = server.accept()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      byte[] received = socket.getInputStream().readNBytes(HELLO.length);
      socket.getOutputStream().write(received);
      return received;
    }
  }
}
