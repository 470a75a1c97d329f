package io.supervised.engine.core.state;

/**
 * Limits the rate at which a leader moves running segments. Unheld segments are granted immediately, regardless of the limits.
 *
 * @param maxConcurrent the maximum number of concurrent moves: segments that are recalled, or granted again but not yet confirmed as
 *     running
 * @param pause between the end of a move and the start of the next one in its slot, in milliseconds
 * @param delay how long a node must have been a member before rebalancing moves segments to it, in milliseconds
 * @param timeout how long a move counts at most, in milliseconds, so that a stuck move does not block the others forever
 */
public record MoveLimits(int maxConcurrent, long pause, long delay, long timeout) {

  private static final long DEFAULT_TIMEOUT = 1_000;

  /** The limits with which a move counts for a second at most. */
  public static MoveLimits of(int maxConcurrent, long pauseMillis, long delayMillis) {
    return new MoveLimits(maxConcurrent, pauseMillis, delayMillis, DEFAULT_TIMEOUT);
  }
}
