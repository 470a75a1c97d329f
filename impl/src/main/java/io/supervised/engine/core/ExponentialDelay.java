package io.supervised.engine.core;

/** A retry delay that doubles with each consecutive failure, up to a limit. All times are in milliseconds. */
public record ExponentialDelay(long first, long max) {
  private static final int MAX_DOUBLINGS = 30;

  /** Counts one more failure. A run that lasted longer than the longest delay resets the count. */
  public int failuresAfter(int before, long ranFor) {
    return ranFor > max ? 1 : before + 1;
  }

  /** The delay after this many consecutive failures, at least one. */
  public long after(int failures) {
    return Math.min(first << Math.min(failures - 1, MAX_DOUBLINGS), max);
  }
}
