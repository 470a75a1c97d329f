package io.supervised.engine.core;

/**
 * Limits the rate at which a leader moves running segments. Unheld segments are granted immediately, regardless of the limits.
 *
 * @param most the maximum number of concurrent moves: segments that are recalled, or granted again but not yet confirmed as
 *     running
 * @param pause between the end of a move and the start of the next one in its slot, in milliseconds
 * @param delay how long a node must have been a member before rebalancing moves segments to it, in milliseconds
 * @param patience how long a move counts at most, in milliseconds, so that a stuck move does not block the others forever
 */
public record MoveLimits(int most, long pause, long delay, long patience) {

  private static final long PATIENCE = 1_000;

  /** The limits with which a move counts for a second at most. */
  public static MoveLimits of(int most, long pauseMillis, long delayMillis) {
    return new MoveLimits(most, pauseMillis, delayMillis, PATIENCE);
  }
}
