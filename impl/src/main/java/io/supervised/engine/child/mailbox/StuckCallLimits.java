package io.supervised.engine.child.mailbox;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Time limits for running calls.
 *
 * @param stuckAfter when a call is reported; empty for never
 * @param abandonAfter when its child is replaced; empty for never
 */
public record StuckCallLimits(Optional<Duration> stuckAfter, Optional<Duration> abandonAfter) {

  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

  /** The scan interval, which detects a call at most about a quarter of its limit late; empty if there is no limit. */
  public Optional<Duration> interval() {
    return Stream.of(stuckAfter, abandonAfter)
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder())
        .map(shorter -> bounded(shorter.dividedBy(4)));
  }

  private static Duration bounded(Duration interval) {
    if (interval.compareTo(MIN_INTERVAL) < 0) {
      return MIN_INTERVAL;
    }
    return interval.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : interval;
  }

  public boolean isStuck(long nanos) {
    return exceeds(nanos, stuckAfter);
  }

  public boolean shouldAbandon(long nanos) {
    return exceeds(nanos, abandonAfter);
  }

  private static boolean exceeds(long nanos, Optional<Duration> limit) {
    return limit.isPresent() && nanos >= limit.get().toNanos();
  }
}
