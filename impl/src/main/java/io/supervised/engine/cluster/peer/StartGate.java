package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.retry.Backoff;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets the nodes of one machine connect one at a time. Two nodes that look for a coordinator concurrently may find none, and each
 * would form its own cluster.
 *
 * <p>The gate is a listening port, so the operating system releases it when its holder dies. If it stays occupied for too long,
 * because another program listens there, the node accepts that small risk and continues without it.
 */
final class StartGate {

  private static final Backoff RETRY = Backoff.fixed(20);

  private StartGate() {}

  static <V> V runExclusively(int port, Duration timeout, Callable<V> action) throws Exception {
    ServerSocket held = enter(port, timeout);
    try {
      return action.call();
    } finally {
      held.close();
    }
  }

  private static ServerSocket enter(int port, Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        return new ServerSocket(port, 1, Loopback.address());
      } catch (IOException occupied) {
        if (System.nanoTime() - deadline > 0) {
          PeerLog.LOG.gateOccupied(port, timeout);
          return new ServerSocket();
        }
        LockSupport.parkNanos(RETRY.nanos());
      }
    }
  }
}
