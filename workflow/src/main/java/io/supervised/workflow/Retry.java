package io.supervised.workflow;

import io.supervised.spi.Failures;
import java.time.Duration;

/**
 * How a step is repeated after an exception. An attempt that is cut short by the end of its node does not count,
 * and neither does one that ends because the node has refused a call under overload or in an outage.
 *
 * @param attempts including the first; at least 1
 * @param backoff the delay after the first failure, which doubles with each further one; not negative. Each delay is longer
 *     by a random share of up to a quarter, within the limit.
 * @param maxBackoff the longest delay; at least {@code backoff}
 */
public record Retry(int attempts, Duration backoff, Duration maxBackoff) {

  /** Ten attempts within about nine minutes: the backoff is one second, and at most five minutes. */
  public static final Retry DEFAULT = new Retry(10, Duration.ofSeconds(1), Duration.ofMinutes(5));

  /** The first exception fails the step. It still runs again after a failover or a refusal. */
  public static final Retry NEVER = new Retry(1, Duration.ZERO, Duration.ZERO);

  /**
   * Checks the values.
   *
   * @param attempts at least 1
   * @param backoff not negative
   * @param maxBackoff at least {@code backoff}
   * @throws IllegalArgumentException if a value is out of range
   */
  public Retry {
    if (attempts < 1 || backoff.isNegative() || maxBackoff.compareTo(backoff) < 0) {
      throw Messages.invalidRetry(attempts, backoff, maxBackoff);
    }
  }

  Duration delayAfter(int failed, Failures failures) {
    return failures.retryDelay(backoff, maxBackoff, failed);
  }
}
