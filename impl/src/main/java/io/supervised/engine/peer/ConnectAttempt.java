package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import io.supervised.engine.tls.HandshakeFailure;
import io.supervised.engine.tls.Sockets;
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
 * One attempt to connect to an address, and what came of it.
 *
 * @param socket open if a node answered
 * @param hello what it said
 * @param distrust why the two ends do not trust each other
 */
record ConnectAttempt(
    Outcome outcome,
    @Nullable Socket socket,
    @Nullable Hello hello,
    @Nullable String distrust) {

  static final ConnectAttempt SILENT = without(Outcome.SILENT);

  /** By then a refusal has come, while no operating system gives up yet on an address from which nothing comes. */
  private static final long REFUSED_WITHIN_MILLIS = 1_000;

  enum Outcome {
    ANSWERED,
    /** The operating system there says that nothing listens. */
    REFUSED,
    /** Something listens that does not speak as a node does. */
    FOREIGN,
    /** Something listens that is not trusted, or does not trust this node. */
    DISTRUSTED,
    /** Nothing can be said: no answer in time, or a connection that broke. */
    SILENT
  }

  /**
   * Connects, and says who we are. Who hangs up instead of an answer is no node; unless it did so late, for so does a node that
   * has waited in vain for what we say, because this process did not get to say it.
   */
  static ConnectAttempt to(
      InetSocketAddress place, Hello self, int patienceMillis, Sockets sockets) {
    Socket socket = sockets.client();
    long begun = System.nanoTime();
    try {
      // so that others see where to call back
      socket.bind(new InetSocketAddress(self.address().host(), 0));
      socket.connect(place, patienceMillis);
    } catch (IOException failed) {
      close(socket);
      return without(isRefusal(failed, millisSince(begun)) ? Outcome.REFUSED : Outcome.SILENT);
    }
    long connected = System.nanoTime();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(patienceMillis);
      self.writeTo(new DataOutputStream(socket.getOutputStream()));
      Hello hello =
          Hello.readFrom(new DataInputStream(new BufferedInputStream(socket.getInputStream())));
      return new ConnectAttempt(Outcome.ANSWERED, socket, hello, null);
    } catch (Hello.Stranger stranger) {
      close(socket);
      return without(Outcome.FOREIGN);
    } catch (IOException failed) {
      close(socket);
      Optional<String> distrust = HandshakeFailure.reason(failed);
      if (distrust.isPresent()) {
        return distrusted(distrust.get());
      }
      boolean hangsUp =
          HandshakeFailure.isEnd(failed) && millisSince(connected) < patienceMillis / 2;
      return hangsUp ? hungUp(sockets) : SILENT;
    }
  }

  private static ConnectAttempt hungUp(Sockets sockets) {
    return sockets.areSecure()
        ? distrusted("it closed the connection, probably because it does not use TLS")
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
   * Whether the other end said so itself; a time-out, or no route to the host, says nothing about it. The JDK has one exception
   * for a refusal and for a time-out of the operating system, with a message in the language of the machine: what tells them
   * apart is how long it took.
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
