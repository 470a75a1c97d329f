package io.supervised.engine.cluster.peer;

/**
 * Decides when to reconnect to a node. After a network partition, TCP backoff can stall an old connection for as
 * long as the partition lasted, while a new connection works at once. Not thread-safe.
 *
 * <p>Connections are unidirectional. Incoming messages prove that the peer's connection works. A peer that
 * receives nothing reconnects, which shows that this node's connection is stale. All times are in nanoseconds.
 */
final class StaleConnectionDetector {

  private final long timeout;
  private long connectedAt;
  private long lastSeen;
  private long lastInboundAt;

  StaleConnectionDetector(long timeout, long now) {
    this.timeout = timeout;
    onConnected(now);
  }

  /** This node has established its connection. */
  void onConnected(long now) {
    connectedAt = now;
    lastSeen = now;
    lastInboundAt = now;
  }

  /** A message has arrived from the other node. */
  void onMessage(long now) {
    lastSeen = now;
  }

  /** The other node has established a connection. */
  void onInboundConnection(long now) {
    lastSeen = now;
    lastInboundAt = now;
  }

  /**
   * Whether to reconnect. On first contact, both nodes connect at about the same time, which does not indicate a stale
   * connection.
   */
  boolean isStale(long now) {
    return now - lastSeen > timeout * 3 / 2 || lastInboundAt - connectedAt > timeout * 3;
  }

  /** How long the connection is not stale even if nothing more arrives. */
  long untilStale(long now) {
    return isStale(now) ? 0 : lastSeen + timeout * 3 / 2 - now;
  }
}
