package io.supervised.engine.core.message;

/**
 * A node's two clocks, read at one moment, in milliseconds. The monotonic clock measures durations. The wall clock detects a
 * suspended machine, because it advances while the monotonic clock stands still.
 */
public record Time(long mono, long wall) {

  /** Later than any moment. */
  public static final Time FOREVER = new Time(Long.MAX_VALUE, Long.MAX_VALUE);

  /** Earlier than any moment. */
  public static final Time NEVER = new Time(Long.MIN_VALUE, Long.MIN_VALUE);

  /** Whether neither clock has reached the limit. */
  public boolean isBefore(Time limit) {
    return mono < limit.mono
        && wall < limit.wall; // against leases that outlive a suspended machine
  }

  public Time plus(long monoMillis, long wallMillis) {
    return new Time(mono + monoMillis, wall + wallMillis);
  }

  /** The one with the later monotonic time. */
  public static Time later(Time one, Time other) {
    return one.mono >= other.mono ? one : other;
  }
}
