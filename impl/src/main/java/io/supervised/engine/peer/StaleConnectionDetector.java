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

  /** This node has made its connection. */
  void made(long now) {
    made = now;
    heard = now;
    called = now;
  }

  /** Something came from the other node. */
  void heard(long now) {
    heard = now;
  }

  /** The other node has made a connection. */
  void called(long now) {
    heard = now;
    called = now;
  }

  /** Nodes that meet call each other at the same time: that is no reason for doubt. */
  boolean isJustified(long now) {
    return now - heard > patience * 3 / 2 || called - made > patience * 3;
  }
}
