package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.Message;
import io.supervised.engine.thread.DaemonThreads;
import io.supervised.engine.tls.HandshakeFailure;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listening socket that shows peers that this process is alive. It is opened first and closed last, so peers take a refused
 * connection as proof that nothing runs on this node.
 */
final class LifeSocket {

  private static final int BACKLOG = 200;

  /** Room for two grants of each of the 65,536 segments that there can be. */
  private static final int LONGEST_FRAME = 8 << 20;

  /** The limit on connections that have not sent a hello yet. Further ones are closed, and their nodes reconnect. */
  static final int MOST_UNKNOWN = 500;

  private static final int CLOSE_MILLIS = 1_000;
  private static final long ACCEPT_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final PeerOptions options;
  private final Supplier<Hello> self;
  private final Visitors visitors;
  private final Executor serving;
  private final ServerSocket listening;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final InboundConnections arrivals = new InboundConnections();
  private final Set<Address> notUnderstood = ConcurrentHashMap.newKeySet();
  private final RejectedConnectionLog strangers = new RejectedConnectionLog();
  private final Semaphore unknown;
  private final Thread door;
  private final CountDownLatch opened = new CountDownLatch(1);
  private volatile Inquiry.@Nullable Responder responder;

  /** Receives inbound connections and messages. */
  interface Visitors {

    void said(Hello hello, Message message);

    /** A connection was established, and its other end has sent its hello. */
    void came(Hello hello, Socket socket);

    /** The other end has closed its last connection, or died. */
    void left(Hello hello);
  }

  /**
   * Binds the socket; connections wait until it is opened.
   *
   * @param serving serves each connection, starting immediately and until the connection ends
   */
  LifeSocket(PeerOptions options, Supplier<Hello> self, Visitors visitors, Executor serving)
      throws IOException {
    this.options = options;
    this.self = self;
    this.visitors = visitors;
    this.serving = serving;
    this.listening = options.sockets().server();
    boolean mayHangUp = // otherwise closing would signal that no node is here
        options.sockets().areSecure() && !options.isOneMachine();
    this.unknown = new Semaphore(mayHangUp ? MOST_UNKNOWN : Integer.MAX_VALUE);
    this.door = DaemonThreads.create(this::acceptAll, options.threadPrefix() + "door");
    InetSocketAddress address = new InetSocketAddress(
        InetAddress.getByName(options.self().host()), options.self().port());
    try {
      listening.bind(address, BACKLOG);
    } catch (IOException taken) {
      listening.close();
      throw taken;
    }
  }

  void open() {
    opened.countDown();
    startAccepting();
  }

  /** Starts to answer inquiries. Other connections still wait until the socket is opened. */
  void answerInquiries(Inquiry.Responder answering) {
    responder = answering;
    startAccepting();
  }

  private synchronized void startAccepting() {
    if (door.getState() == Thread.State.NEW) {
      door.start();
    }
  }

  private void acceptAll() {
    boolean failing = false;
    while (!listening.isClosed()) {
      try {
        accept();
        failing = false;
      } catch (IOException | RuntimeException | Error failed) {
        if (!failing && !listening.isClosed()) {
          PeerLog.LOG.notAccepted(failed);
        }
        failing = true;
        LockSupport.parkNanos(ACCEPT_AGAIN_NANOS);
      }
    }
  }

  /** If no thread can be started, the connection stays open until the next incarnation; see {@link #serve} for the reason. */
  private void accept() throws IOException {
    Socket socket = listening.accept();
    if (!unknown.tryAcquire()) {
      ConnectAttempt.close(socket);
      return;
    }
    open.add(socket);
    try {
      serving.execute(() -> serve(socket));
    } catch (RuntimeException | Error noThread) {
      unknown.release();
      throw noThread;
    }
  }

  /**
   * A peer whose connection is closed early without an answer concludes that this node is gone. So if this node cannot answer,
   * for example for lack of memory, it closes the connection only after the peer has.
   */
  private void serve(Socket socket) {
    try {
      attend(socket);
      end(socket);
    } catch (IOException strangerOrBroken) {
      PeerLog.LOG.trace("connection from " + socket.getRemoteSocketAddress(), strangerOrBroken);
      HandshakeFailure.reason(strangerOrBroken)
          .ifPresent(reason -> strangers.refused(socket.getInetAddress(), reason));
      end(socket);
    } catch (RuntimeException | Error failed) {
      outwait();
      end(socket);
      PeerLog.LOG.notServed(socket.getRemoteSocketAddress(), failed);
    }
  }

  private void attend(Socket socket) throws IOException {
    DataInputStream in;
    Hello visitor;
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(options.patienceMillis());
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      visitor = Hello.readFrom(in);
    } finally {
      unknown.release();
    }
    Inquiry.Responder answering = responder;
    if (answering != null
        && visitor.wire() == Inquiry.WIRE
        && visitor.cluster().equals(options.cluster())) {
      Inquiry.answer(visitor, self.get(), socket, in, answering);
    } else if (awaitOpening()) {
      greet(visitor, socket, in);
    }
  }

  /** Waits as long as the peer does, so that the peer regards this node as unresponsive and not as gone. */
  private boolean awaitOpening() {
    try {
      return opened.await(options.patienceMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void greet(Hello visitor, Socket socket, DataInputStream in) throws IOException {
    Hello ours = self.get();
    if (visitor.cluster().equals(ours.cluster()) && visitor.wire() == ours.wire()) {
      receive(visitor, ours, socket, in);
    } else {
      ours.writeTo(new DataOutputStream(socket.getOutputStream()));
    }
  }

  /** Waits until the peer has timed out; both nodes use the same timeout. */
  private void outwait() {
    try {
      TimeUnit.MILLISECONDS.sleep(options.patienceMillis());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void end(Socket socket) {
    open.remove(socket);
    ConnectAttempt.close(socket);
  }

  /** Registers the connection before answering, because the peer may then close its previous one. */
  private void receive(Hello visitor, Hello ours, Socket socket, DataInputStream in)
      throws IOException {
    arrivals.add(visitor.node(), socket);
    try {
      ours.writeTo(new DataOutputStream(socket.getOutputStream()));
      converse(visitor, socket, in);
    } finally {
      if (arrivals.removeLast(visitor.node(), socket)) {
        visitors.left(visitor);
      }
    }
  }

  /** Serves a peer that has been answered. From this point, an error closes the connection, and the peer reconnects. */
  private void converse(Hello visitor, Socket socket, DataInputStream in) throws IOException {
    try {
      socket.setSoTimeout(0);
      visitors.came(visitor, socket);
      listen(visitor, socket, in);
    } catch (RuntimeException | Error failed) {
      PeerLog.LOG.notServed(socket.getRemoteSocketAddress(), failed);
    }
  }

  private void listen(Hello visitor, Socket socket, DataInputStream in) throws IOException {
    while (true) {
      byte[] frame = frame(in, visitor);
      arrivals.before(visitor.node(), socket).forEach(ConnectAttempt::close);
      try {
        MessageCodec.decode(frame).ifPresent(message -> visitors.said(visitor, message));
      } catch (IOException unreadable) {
        throw notUnderstood(visitor, unreadable);
      }
    }
  }

  private byte[] frame(DataInputStream in, Hello visitor) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > LONGEST_FRAME) {
      throw notUnderstood(
          visitor,
          new IOException(
              "a frame of " + length + " bytes, where " + LONGEST_FRAME + " are allowed"));
    }
    byte[] frame = in.readNBytes(length); // allocates as bytes arrive, not as announced
    if (frame.length < length) {
      throw new EOFException();
    }
    return frame;
  }

  /** Logs once for each node, because the cause is persistent. */
  private IOException notUnderstood(Hello visitor, IOException reason) {
    Address address = visitor.address();
    if (options.addresses().contains(address) && notUnderstood.add(address)) {
      PeerLog.LOG.unreadable(address, String.valueOf(reason.getMessage()));
    }
    return reason;
  }

  /** Closes the connections to this node's previous incarnation, and keeps listening. */
  void dismissAll() {
    open.forEach(ConnectAttempt::close);
  }

  void close() {
    try {
      listening.close();
    } catch (IOException unclean) {
      PeerLog.LOG.debug("life socket", unclean);
    }
    dismissAll();
    awaitDoor();
  }

  /** Waits for the accepting thread, because the port is free only once that thread has noticed the close. */
  private void awaitDoor() {
    try {
      door.join(CLOSE_MILLIS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    dismissAll();
  }
}
