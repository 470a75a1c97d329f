package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jgroups.Address;
import org.jspecify.annotations.Nullable;

/**
 * Queues messages for nodes that are not connected yet, so that the one sender thread never waits for a
 * connection attempt. A full queue drops messages, which JGroups retransmits. Thread-safe.
 *
 * <p>Can be removed once TCP of JGroups connects without blocking the sending thread.
 */
final class PendingConnections {

  private static final int QUEUE_CAPACITY = 256;

  private final Executor connecting;
  private final Sender sender;
  private final Map<Address, Queue<byte[]>> waiting = new HashMap<>();

  /** Connects, if there is no connection, and sends. */
  interface Sender {
    void send(Address to, byte[] message) throws Exception;
  }

  /**
   * Creates an instance without queued messages.
   *
   * @param connecting runs one task for each node, at once
   */
  PendingConnections(Executor connecting, Sender sender) {
    this.connecting = connecting;
    this.sender = sender;
  }

  void send(Address to, byte[] message) {
    synchronized (waiting) {
      Queue<byte[]> messages = waiting.get(to);
      if (messages != null) {
        if (messages.size() < QUEUE_CAPACITY) {
          messages.add(message);
        }
        return;
      }
      waiting.put(to, new ArrayDeque<>());
    }
    connecting.execute(() -> sendAll(to, message));
  }

  private void sendAll(Address to, byte[] first) {
    try {
      byte[] next = first;
      while (next != null) {
        sender.send(to, next);
        next = next(to);
      }
    } catch (Exception unreachable) {
      ClusterLog.LOG.tracef(unreachable, "%s", to);
      forget(to);
    }
  }

  private byte @Nullable [] next(Address to) {
    synchronized (waiting) {
      Queue<byte[]> messages = waiting.get(to);
      byte[] next = messages == null ? null : messages.poll();
      if (next == null) {
        waiting.remove(to);
      }
      return next;
    }
  }

  private void forget(Address to) {
    synchronized (waiting) {
      waiting.remove(to);
    }
  }
}
