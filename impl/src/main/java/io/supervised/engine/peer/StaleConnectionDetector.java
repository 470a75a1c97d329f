package io.supervised.engine.peer;

/**
 * Decides when to reconnect to a node. After a network partition, TCP backoff can stall an old connection for as
 * long as the partition lasted, while a new connection works at once. Not thread-safe.
 *
 * <p>Connections are unidirectional. Incoming messages prove that the peer's connection works. A peer that
 * receives nothing reconnects, which shows that this node's connection is stale. All times are in nanoseconds.
 */
final class StaleConnectionDetector {

  private final long patience;
  private long made;
  private long heard;
  private long called;

  StaleConnectionDetector(long patience, long now) {
    this.patience = patience;
    made(now);
  }

  /** This node has established its connection. */
  void made(long now) {
    made = now;
    heard = now;
    called = now;
  }

  /** A message has arrived from the other node. */
  void heard(long now) {
    heard = now;
  }

  /** The other node has established a connection. */
  void called(long now) {
    heard = now;
    called = now;
  }

  /**
   * Whether to reconnect. On first contact, both nodes connect at about the same time, which does not indicate a stale
   * connection.
   */
  boolean isJustified(long now) {
    return now - heard > patience * 3 / 2 || called - made > patience * 3;
  }
}
