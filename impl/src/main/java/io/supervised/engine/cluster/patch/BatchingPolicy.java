package io.supervised.engine.cluster.patch;

/**
 * Decides when messages are worth batching: above 20,000 a second, unless many of them replicate state. Those are batched before they get here,
 * and a second batch only lengthens their round trip.
 *
 * <p>Not synchronized: a lost update merely changes the route of a message.
 */
final class BatchingPolicy {

  /** Longer than the bursts of calls that block. */
  private static final long WINDOW_NANOS = 10_000_000;

  private static final int FREQUENT = 200;
  private static final int CALLS_OUTWEIGHED_BY_A_WRITE = 32;

  private long windowStart;
  private int score;
  private volatile boolean batching;

  BatchingPolicy(long now) {
    windowStart = now;
  }

  /** Counts a message; {@code now} is monotonic, in nanoseconds. */
  void count(boolean replicates, long now) {
    long elapsed = now - windowStart;
    if (elapsed >= WINDOW_NANOS) {
      batching = score > FREQUENT && elapsed < 2 * WINDOW_NANOS;
      score = 0;
      windowStart = now;
    }
    score += replicates ? -CALLS_OUTWEIGHED_BY_A_WRITE : 1;
  }

  /** Whether messages should wait for others, judging by the previous window. */
  boolean isBatching() {
    return batching;
  }
}
