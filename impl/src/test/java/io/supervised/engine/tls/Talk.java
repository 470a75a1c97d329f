package io.supervised.engine.tls;

import static io.supervised.engine.Patience.SOON;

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
 * What comes of a connection between two nodes, as each of them sees it.
 *
 * @param caller "hello" if the other one has answered that, else why not
 * @param called the same for the one that was called
 */
record Talk(String caller, String called) {

  private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);
  private static final int PATIENCE_MILLIS = 20_000;
  private static final Executor THREADS = task -> {
    Thread thread = new Thread(task, "talk-test");
    thread.setDaemon(true);
    thread.start();
  };

  /** One greeting each way. */
  static Talk between(Sockets caller, Sockets called)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    try (ServerSocket server = called.server()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      CompletableFuture<String> answer =
          CompletableFuture.supplyAsync(() -> outcome(() -> answered(server)), THREADS);
      String asked = outcome(() -> asked(caller, server.getLocalPort()));
      return new Talk(asked, answer.get(SOON.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  /** Opens and uses a connection. */
  private interface End {
    byte[] end() throws IOException;
  }

  private static String outcome(End end) {
    try {
      return new String(end.end(), StandardCharsets.US_ASCII);
    } catch (IOException failed) {
      return HandshakeFailure.reason(failed).orElse("ended");
    }
  }

  private static byte[] asked(Sockets caller, int port) throws IOException {
    try (Socket socket = caller.client()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getOutputStream().write(HELLO);
      return socket.getInputStream().readNBytes(HELLO.length);
    }
  }

  private static byte[] answered(ServerSocket server) throws IOException {
    try (Socket socket = server.accept()) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      byte[] said = socket.getInputStream().readNBytes(HELLO.length);
      socket.getOutputStream().write(said);
      return said;
    }
  }
}
