package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Queues messages for nodes that are not connected yet, so that a sender never waits for a
 * connection attempt. A full queue drops messages, which JGroups retransmits. A local port that has long refused connections is tried only
 * rarely: MERGE3 would try it every second, although a node that starts there connects by itself. Thread-safe.
 *
 * <p>Can be removed once TCP of JGroups connects without blocking the sending thread, and backs off from addresses that refuse.
 */
final class PendingConnections {

  private static final int QUEUE_CAPACITY = 256;

  /** How long a local port must have refused before it counts as unused. */
  static final Duration PATIENCE = Duration.ofSeconds(5);

  /** How long an unused port is left alone. */
  static final Duration PAUSE = Duration.ofSeconds(20);

  private final Executor connecting;
  private final Sender sender;
  private final Map<Address, Queue<byte[]>> waiting = new HashMap<>();
  private final Map<Address, Refusals> refusals = new ConcurrentHashMap<>();
  private final LongSupplier clock;

  private record Refusals(long first, long last) {}

  /** Connects, if there is no connection, and sends. */
  interface Sender {
    void send(Address to, byte[] message) throws Exception;
  }

  /**
   * Creates an instance without queued messages.
   *
   * @param connecting runs one task for each node, at once
   * @param clock monotonic, in nanoseconds
   */
  PendingConnections(Executor connecting, Sender sender, LongSupplier clock) {
    this.clock = clock;
    this.connecting = connecting;
    this.sender = sender;
  }

  /** Called when a node is known to have the address. */
  void inUse(Address address) {
    refusals.remove(address);
  }

  private boolean isUnused(Address address) {
    Refusals known = refusals.get(address);
    return known != null
        && known.last() - known.first() >= PATIENCE.toNanos()
        && clock.getAsLong() - known.last() < PAUSE.toNanos();
  }

  void send(Address to, byte[] message) {
    if (isUnused(to)) {
      return;
    }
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
    try {
      connecting.execute(() -> sendAll(to, message));
    } catch (RuntimeException | OutOfMemoryError noThread) {
      dropMessages(to); // or all later ones would wait for this attempt
      throw noThread;
    }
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
      if (unreachable instanceof ConnectException
          && to instanceof IpAddress address
          && address.getIpAddress().isLoopbackAddress()) {
        long now = clock.getAsLong();
        refusals.merge(to, new Refusals(now, now), (old, next) -> new Refusals(old.first(), now));
      }
      dropMessages(to);
    }
  }

  private void dropMessages(Address to) {
    synchronized (waiting) {
      waiting.remove(to);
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
}
