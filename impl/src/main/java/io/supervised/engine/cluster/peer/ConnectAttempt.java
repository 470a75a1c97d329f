package io.supervised.engine.cluster.peer;

import io.supervised.engine.cluster.tls.HandshakeFailure;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The result of one attempt to connect to an address.
 *
 * @param socket open if a node answered
 * @param hello the node's hello
 * @param distrustReason why the two ends do not trust each other
 */
record ConnectAttempt(
    Outcome outcome,
    @Nullable Socket socket,
    @Nullable Hello hello,
    @Nullable String distrustReason) {

  static final ConnectAttempt SILENT = without(Outcome.SILENT);

  /** A refusal arrives within this time, and no operating system times out an unresponsive address so early. */
  private static final long REFUSED_WITHIN_MILLIS = 1_000;

  enum Outcome {
    ANSWERED,
    /** The remote operating system reports that nothing listens. */
    REFUSED,
    /** The listener does not use this protocol. */
    FOREIGN,
    /** The listener is not trusted, or does not trust this node. */
    DISTRUSTED,
    /** Inconclusive: no answer in time, or a broken connection. */
    SILENT
  }

  /**
   * Connects and exchanges hellos. A listener that closes the connection instead of answering is not a node, unless it closes
   * late: a node does that too if this process was delayed and did not send its hello in time.
   */
  static ConnectAttempt to(
      InetSocketAddress target, Hello self, int timeoutMillis, NodeSocketFactory sockets) {
    Socket socket = sockets.client();
    long begun = System.nanoTime();
    try {
      // shows the peer the address to connect back to
      socket.bind(new InetSocketAddress(self.address().host(), 0));
      socket.connect(target, timeoutMillis);
    } catch (IOException failed) {
      close(socket);
      return without(isRefusal(failed, millisSince(begun)) ? Outcome.REFUSED : Outcome.SILENT);
    }
    long connected = System.nanoTime();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(timeoutMillis);
      self.writeTo(new DataOutputStream(socket.getOutputStream()));
      Hello hello =
          Hello.readFrom(new DataInputStream(new BufferedInputStream(socket.getInputStream())));
      return new ConnectAttempt(Outcome.ANSWERED, socket, hello, null);
    } catch (Hello.ForeignProtocolException foreign) {
      close(socket);
      return without(Outcome.FOREIGN);
    } catch (IOException failed) {
      close(socket);
      Optional<String> distrustReason = HandshakeFailure.reason(failed);
      if (distrustReason.isPresent()) {
        return distrusted(distrustReason.get());
      }
      boolean closedEarly =
          HandshakeFailure.isClosedByPeer(failed) && millisSince(connected) < timeoutMillis / 2;
      return closedEarly ? closedByPeer(sockets) : SILENT;
    }
  }

  private static ConnectAttempt closedByPeer(NodeSocketFactory sockets) {
    return sockets.isSecure()
        ? distrusted(
            "it closed the connection, probably because it has no credentials of this kind")
        : without(Outcome.FOREIGN);
  }

  private static ConnectAttempt distrusted(String reason) {
    return new ConnectAttempt(Outcome.DISTRUSTED, null, null, reason);
  }

  /** Whether the node that has this address answered. */
  boolean isFrom(Address address) {
    return hello != null && hello.address().equals(address);
  }

  void close() {
    if (socket != null) {
      close(socket);
    }
  }

  private static ConnectAttempt without(Outcome outcome) {
    return new ConnectAttempt(outcome, null, null, null);
  }

  private static long millisSince(long nanoTime) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
  }

  /**
   * Whether the remote host refused the connection; a timeout or a missing route proves nothing. The JDK throws the same
   * exception, with a localized message, for a refusal and for an operating system timeout, so the elapsed time distinguishes
   * them.
   */
  static boolean isRefusal(IOException failed, long millis) {
    return failed instanceof ConnectException
        && !(failed.getCause() instanceof SocketTimeoutException)
        && millis < REFUSED_WITHIN_MILLIS;
  }

  static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException unclean) {
      PeerLog.LOG.debug("socket", unclean);
    }
  }
}
