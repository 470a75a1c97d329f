package io.supervised.engine.tls;

import io.supervised.engine.thread.DaemonThreads;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Returns a connection only after its peer has authenticated, so that a client that connects and sends nothing does not block the
 * single accepting thread.
 */
final class ProvingServerSocket extends TlsServerSocket {

  /** The limit on concurrent handshakes. Further connections are closed, and their nodes reconnect. */
  private static final int MOST_AT_ONCE = 500;

  private static final int PATIENCE_MILLIS = 1_000;
  private static final long ACCEPT_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final BlockingQueue<Socket> proved = new LinkedBlockingQueue<>();
  private final Socket end = new Socket();
  private final ExecutorService proofs;
  private final Thread door;
  private boolean open;

  ProvingServerSocket(Supplier<SSLContext> contexts, String threadPrefix) throws IOException {
    super(contexts);
    this.proofs = new ThreadPoolExecutor(
        0,
        MOST_AT_ONCE,
        1,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        DaemonThreads.factory(threadPrefix + "check"));
    this.door = DaemonThreads.create(this::acceptAll, threadPrefix + "door");
  }

  @Override
  public Socket accept() throws IOException {
    openDoor();
    try {
      Socket next = proved.take();
      if (!next.equals(end)) {
        return next;
      }
      proved.add(end); // for the next caller
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    throw new SocketException("Socket closed");
  }

  private synchronized void openDoor() {
    if (!open) {
      open = true;
      door.start();
    }
  }

  private void acceptAll() {
    while (!isClosed()) {
      try {
        attend(super.accept());
      } catch (IOException | RuntimeException | Error failed) {
        TlsLog.LOG.debug("not accepted", failed);
        LockSupport.parkNanos(ACCEPT_AGAIN_NANOS);
      }
    }
  }

  private void attend(Socket socket) {
    try {
      proofs.execute(() -> prove(socket));
    } catch (RejectedExecutionException tooMany) {
      TlsLog.LOG.trace("turned away", tooMany);
      close(socket);
    }
  }

  private void prove(Socket socket) {
    try {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getInputStream();
      socket.setSoTimeout(0);
      proved.add(socket);
    } catch (IOException stranger) {
      TlsLog.LOG.debugf(stranger, "connection from %s refused", socket.getRemoteSocketAddress());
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
    proofs.shutdown();
    proved.add(end);
  }
}
