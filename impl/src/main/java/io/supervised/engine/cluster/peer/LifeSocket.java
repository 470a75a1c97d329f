package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.tls.HandshakeFailure;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private static final int MAX_FRAME_BYTES = 8 << 20;

  /** The limit on connections that have not sent a hello yet. Further ones are closed, and their nodes reconnect. */
  static final int MAX_UNIDENTIFIED = 500;

  private static final int CLOSE_MILLIS = 1_000;

  private final PeerOptions options;
  private final Supplier<Hello> self;
  private final InboundListener listener;
  private final Executor serving;
  private final ServerSocket listening;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final InboundConnections inbound = new InboundConnections();
  private final Set<Address> malformedLogged = ConcurrentHashMap.newKeySet();
  private final RejectedConnectionLog rejections = new RejectedConnectionLog();
  private final Semaphore unidentifiedPermits;
  private final Thread acceptor;
  private final CountDownLatch opened = new CountDownLatch(1);
  private volatile Inquiry.@Nullable Responder responder;

  /** Receives inbound connections and messages. */
  interface InboundListener {

    void onMessage(Hello hello, Message message);

    /** A connection was established, and its other end has sent its hello. */
    void onConnected(Hello hello, Socket socket);

    /** The other end has closed its last connection, or died. */
    void onDisconnected(Hello hello);
  }

  /**
   * Binds the socket; connections wait until it is opened.
   *
   * @param serving serves each connection, starting immediately and until the connection ends
   */
  LifeSocket(PeerOptions options, Supplier<Hello> self, InboundListener listener, Executor serving)
      throws IOException {
    this.options = options;
    this.self = self;
    this.listener = listener;
    this.serving = serving;
    this.listening = options.sockets().server();
    boolean mayClose = // otherwise closing would signal that no node is here
        options.sockets().isSecure() && !options.isOneMachine();
    this.unidentifiedPermits = new Semaphore(mayClose ? MAX_UNIDENTIFIED : Integer.MAX_VALUE);
    this.acceptor = DaemonThreads.create(this::acceptAll, options.threadPrefix() + "door");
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
    if (acceptor.getState() == Thread.State.NEW) {
      acceptor.start();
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
        LockSupport.parkNanos(Backoff.FAILURE.nanos());
      }
    }
  }

  /** If no thread can be started, the connection stays open until the next incarnation; see {@link #serve} for the reason. */
  private void accept() throws IOException {
    Socket socket = listening.accept();
    if (!unidentifiedPermits.tryAcquire()) {
      ConnectAttempt.close(socket);
      return;
    }
    open.add(socket);
    try {
      serving.execute(() -> serve(socket));
    } catch (RuntimeException | Error noThread) {
      unidentifiedPermits.release();
      throw noThread;
    }
  }

  /**
   * A peer whose connection is closed early without an answer concludes that this node is gone. So if this node cannot answer,
   * for example for lack of memory, it closes the connection only after the peer has.
   */
  private void serve(Socket socket) {
    try {
      readHello(socket);
      closeConnection(socket);
    } catch (IOException foreignOrBroken) {
      PeerLog.LOG.trace("connection from " + socket.getRemoteSocketAddress(), foreignOrBroken);
      HandshakeFailure.reason(foreignOrBroken)
          .ifPresent(reason -> rejections.refused(socket.getInetAddress(), reason));
      closeConnection(socket);
    } catch (RuntimeException | Error failed) {
      awaitPeerTimeout();
      closeConnection(socket);
      PeerLog.LOG.notServed(socket.getRemoteSocketAddress(), failed);
    }
  }

  private void readHello(Socket socket) throws IOException {
    DataInputStream in;
    Hello remote;
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(options.timeoutMillis());
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      remote = Hello.readFrom(in);
    } finally {
      unidentifiedPermits.release();
    }
    Inquiry.Responder answering = responder;
    if (answering != null
        && remote.wire() == Inquiry.WIRE
        && remote.cluster().equals(options.cluster())) {
      Inquiry.answer(remote, self.get(), socket, in, answering);
    } else if (awaitOpening()) {
      answerHello(remote, socket, in);
    }
  }

  /** Waits as long as the peer does, so that the peer regards this node as unresponsive and not as gone. */
  private boolean awaitOpening() {
    try {
      return opened.await(options.timeoutMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void answerHello(Hello remote, Socket socket, DataInputStream in) throws IOException {
    Hello ours = self.get();
    if (remote.cluster().equals(ours.cluster()) && remote.wire() == ours.wire()) {
      receive(remote, ours, socket, in);
    } else {
      ours.writeTo(new DataOutputStream(socket.getOutputStream()));
    }
  }

  /** Waits until the peer has timed out; both nodes use the same timeout. */
  private void awaitPeerTimeout() {
    Waits.untilInterrupted(() -> TimeUnit.MILLISECONDS.sleep(options.timeoutMillis()));
  }

  private void closeConnection(Socket socket) {
    open.remove(socket);
    ConnectAttempt.close(socket);
  }

  /** Registers the connection before answering, because the peer may then close its previous one. */
  private void receive(Hello remote, Hello ours, Socket socket, DataInputStream in)
      throws IOException {
    inbound.add(remote.node(), socket);
    try {
      ours.writeTo(new DataOutputStream(socket.getOutputStream()));
      serveEstablished(remote, socket, in);
    } finally {
      if (inbound.removeLast(remote.node(), socket)) {
        listener.onDisconnected(remote);
      }
    }
  }

  /** Serves a peer that has been answered. From this point, an error closes the connection, and the peer reconnects. */
  private void serveEstablished(Hello remote, Socket socket, DataInputStream in)
      throws IOException {
    try {
      socket.setSoTimeout(0);
      listener.onConnected(remote, socket);
      readMessages(remote, socket, in);
    } catch (RuntimeException | Error failed) {
      PeerLog.LOG.notServed(socket.getRemoteSocketAddress(), failed);
    }
  }

  private void readMessages(Hello remote, Socket socket, DataInputStream in) throws IOException {
    while (true) {
      byte[] frame = readFrame(in, remote);
      inbound.before(remote.node(), socket).forEach(ConnectAttempt::close);
      try {
        MessageCodec.decode(frame).ifPresent(message -> listener.onMessage(remote, message));
      } catch (IOException unreadable) {
        throw logMalformed(remote, unreadable);
      }
    }
  }

  private byte[] readFrame(DataInputStream in, Hello remote) throws IOException {
    int length = in.readInt();
    // Invariant S8: a frame is bounded before its buffer is allocated.
    if (length < 0 || length > MAX_FRAME_BYTES) {
      throw logMalformed(
          remote,
          new IOException(
              "a frame of " + length + " bytes, where " + MAX_FRAME_BYTES + " are allowed"));
    }
    byte[] frame = in.readNBytes(length); // allocates as bytes arrive, not as announced
    if (frame.length < length) {
      throw new EOFException();
    }
    return frame;
  }

  /** Logs once for each node, because the cause is persistent. */
  private IOException logMalformed(Hello remote, IOException reason) {
    Address address = remote.address();
    if (options.addresses().contains(address) && malformedLogged.add(address)) {
      PeerLog.LOG.unreadable(address, String.valueOf(reason.getMessage()));
    }
    return reason;
  }

  /** Closes the connections to this node's previous incarnation, and keeps listening. */
  void closeConnections() {
    open.forEach(ConnectAttempt::close);
  }

  void close() {
    try {
      listening.close();
    } catch (IOException unclean) {
      PeerLog.LOG.debug("life socket", unclean);
    }
    closeConnections();
    awaitAcceptor();
  }

  /** Waits for the accepting thread, because the port is free only once that thread has noticed the close. */
  private void awaitAcceptor() {
    Waits.untilInterrupted(() -> acceptor.join(CLOSE_MILLIS));
    closeConnections();
  }

  /** Logs rejected connections once per host and reason, up to a limit. Thread-safe. */
  private static final class RejectedConnectionLog {

    private static final int MAX_LOGGED = 20;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * Logs a rejected connection.
     *
     * @param host the remote host; null if it has disconnected
     */
    void refused(@Nullable InetAddress host, String reason) {
      String from = host == null ? "a disconnected host" : host.getHostAddress();
      if (logged.size() > MAX_LOGGED || !logged.add(from + reason)) {
        return;
      }
      if (logged.size() > MAX_LOGGED) {
        PeerLog.LOG.moreConnectionsRejected();
      } else {
        PeerLog.LOG.connectionRejected(from, reason);
      }
    }
  }

  /**
   * The inbound connections from each incarnation, oldest first. There is more than one while a connection is being replaced, or
   * after the other end has silently lost one. Thread-safe.
   */
  private static final class InboundConnections {

    private final Map<NodeId, List<Socket>> open = new HashMap<>();

    synchronized void add(NodeId node, Socket socket) {
      open.computeIfAbsent(node, first -> new ArrayList<>()).add(socket);
    }

    /** The node's connections that this one supersedes, because a node sends only on its newest connection. */
    synchronized List<Socket> before(NodeId node, Socket socket) {
      List<Socket> sockets = open.getOrDefault(node, List.of());
      int index = sockets.indexOf(socket);
      return index > 0 ? List.copyOf(sockets.subList(0, index)) : List.of();
    }

    /** Removes an ended connection, and returns whether it was the node's last. */
    synchronized boolean removeLast(NodeId node, Socket socket) {
      List<Socket> sockets = open.getOrDefault(node, List.of());
      if (!sockets.remove(socket) || !sockets.isEmpty()) {
        return false;
      }
      open.remove(node);
      return true;
    }
  }
}
