package io.supervised.engine.peer;

import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Logs rejected connections once per host and reason, up to a limit. Thread-safe. */
final class RejectedConnectionLog {

  private static final int MOST = 20;

  private final Set<String> told = ConcurrentHashMap.newKeySet();

  /**
   * Logs a rejected connection.
   *
   * @param host the remote host; null if it has disconnected
   */
  void refused(@Nullable InetAddress host, String reason) {
    String from = host == null ? "a disconnected host" : host.getHostAddress();
    if (told.size() > MOST || !told.add(from + reason)) {
      return;
    }
    if (told.size() > MOST) {
      PeerLog.LOG.moreStrangersRefused();
    } else {
      PeerLog.LOG.strangerRefused(from, reason);
    }
  }
}
