package io.supervised.engine.cluster.peer;

import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Logs rejected connections once per host and reason, up to a limit. Thread-safe. */
final class RejectedConnectionLog {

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
