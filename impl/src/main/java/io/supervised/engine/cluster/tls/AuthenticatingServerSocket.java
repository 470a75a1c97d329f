package io.supervised.engine.cluster.tls;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * Returns a connection only after its peer has authenticated, so that a client that connects and sends nothing does not block the
 * single accepting thread.
 */
final class AuthenticatingServerSocket extends ServerSocket {

  /** The limit on concurrent handshakes. Further connections are closed, and their nodes reconnect. */
  private static final int MAX_CONCURRENT_HANDSHAKES = 500;

  private static final int HANDSHAKE_TIMEOUT_MILLIS = 1_000;

  private final BlockingQueue<Socket> authenticated = new LinkedBlockingQueue<>();
  private final Socket closedMarker = new Socket();
  private final Connections connections;
  private final ExecutorService handshakes;
  private final Thread acceptor;
  private boolean open;

  /** Creates unconnected sockets on a {@link QueueingSocketImpl}, which authenticate when a stream is first requested. */
  interface Connections {
    Socket create() throws IOException;
  }

  AuthenticatingServerSocket(Connections connections, String threadPrefix) {
    super(QueueingSocketImpl.listener());
    this.connections = connections;
    this.handshakes = ThreadPools.growing(
        MAX_CONCURRENT_HANDSHAKES, 1_000, DaemonThreads.factory(threadPrefix + "check"));
    this.acceptor = DaemonThreads.create(this::acceptAll, threadPrefix + "door");
  }

  @Override
  public Socket accept() throws IOException {
    startAcceptor();
    try {
      Socket next = authenticated.take();
      if (!next.equals(closedMarker)) {
        return next;
      }
      authenticated.add(closedMarker); // for the next caller
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    throw new SocketException("Socket closed");
  }

  private synchronized void startAcceptor() {
    if (!open) {
      open = true;
      acceptor.start();
    }
  }

  private void acceptAll() {
    while (!isClosed()) {
      try {
        Socket accepted = connections.create();
        implAccept(accepted);
        submitHandshake(accepted);
      } catch (IOException | RuntimeException | Error failed) {
        TlsLog.LOG.debug("not accepted", failed);
        LockSupport.parkNanos(Backoff.FAILURE.nanos());
      }
    }
  }

  private void submitHandshake(Socket socket) {
    try {
      handshakes.execute(() -> authenticate(socket));
    } catch (RejectedExecutionException tooMany) {
      TlsLog.LOG.trace("turned away", tooMany);
      close(socket);
    }
  }

  private void authenticate(Socket socket) {
    try {
      socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
      socket.getInputStream();
      socket.setSoTimeout(0);
      authenticated.add(socket);
    } catch (IOException rejected) {
      TlsLog.LOG.debugf(rejected, "connection from %s refused", socket.getRemoteSocketAddress());
      close(socket);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException unclean) {
      TlsLog.LOG.trace("socket", unclean);
    }
  }

  @Override
  public void close() throws IOException {
    super.close();
    handshakes.shutdown();
    authenticated.add(closedMarker);
  }
}
