package io.supervised.engine.base.retry;

/**
 * The delay before a retry, in milliseconds, which doubles with each consecutive failure, up to a limit. The constants are the
 * fixed delays that the engine's retries share, named by what the retry waits for.
 *
 * @param millis the delay after the first failure
 */
public record Backoff(long millis, long maxMillis) {

  /** A thread, mailbox, child or segment is in use or about to start. */
  public static final Backoff BUSY = fixed(10);

  /** The owners of a segment are changing, and writes wait for them. */
  public static final Backoff TOPOLOGY = fixed(20);

  /** An operation has failed or was refused, and other work waits for it. */
  public static final Backoff FAILURE = fixed(100);

  /** A removal or a refresh has failed, and no caller waits for it. */
  public static final Backoff HOUSEKEEPING = fixed(200);

  /** The database or other nodes are unavailable, and must not be flooded when they return. */
  public static final Backoff OUTAGE = fixed(500);

  /** The cause is likely to persist, such as a lack of threads or an untrusted certificate. */
  public static final Backoff PERSISTENT = fixed(1_000);

  /** A child with due work has failed to start. */
  public static final Backoff WAKE_UP = fixed(5_000);

  private static final int MAX_DOUBLINGS = 27; // 365 days, doubled that often, still fit a long

  public static Backoff fixed(long millis) {
    return new Backoff(millis, millis);
  }

  /** The delay after the first failure. */
  public long nanos() {
    return millis * 1_000_000;
  }

  /** The delay after this many consecutive failures, at least one. */
  public long after(int failures) {
    return Math.min(millis << Math.min(failures - 1, MAX_DOUBLINGS), maxMillis);
  }

  /** The delay that follows a delay, for a caller that does not count its failures. */
  public long following(long delayMillis) {
    return Math.min(2 * delayMillis, maxMillis);
  }

  /** Counts one more failure. A run that lasted longer than the longest delay resets the count. */
  public int failuresAfter(int before, long ranForMillis) {
    return ranForMillis > maxMillis ? 1 : before + 1;
  }
}
