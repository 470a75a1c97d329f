package io.supervised.lock;

import io.supervised.spi.Coordination;
import java.time.Duration;

/**
 * The most permits that {@link RateLimits} grants within any span of the given length. They may all be granted at once.
 * To space them evenly, use one permit and a shorter period, such as {@code new Rate(1, Duration.ofMillis(200))}.
 *
 * @param permits at least 1
 * @param period 1 ms to 365 days
 */
@Coordination
public record Rate(int permits, Duration period) {

  /**
   * Creates a rate.
   *
   * @throws IllegalArgumentException if an argument is null or out of range
   */
  public Rate {
    if (permits < 1
        || period == null
        || period.compareTo(Duration.ofMillis(1)) < 0
        || period.compareTo(Duration.ofDays(365)) > 0) {
      throw new IllegalArgumentException(
          "SUPV01440: A rate needs at least 1 permit and a period of 1 ms to 365 days, but got "
              + permits + " and " + period);
    }
  }

  /**
   * {@return a rate with a period of one second}
   *
   * @param permits at least 1
   */
  public static Rate perSecond(int permits) {
    return new Rate(permits, Duration.ofSeconds(1));
  }

  /**
   * {@return a rate with a period of one minute}
   *
   * @param permits at least 1
   */
  public static Rate perMinute(int permits) {
    return new Rate(permits, Duration.ofMinutes(1));
  }
}
