package io.supervised.engine.bean;

import io.supervised.engine.text.Durations;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Whether the children of a bean may be moved for the sake of balance.
 *
 * @param allowed false if they never are
 * @param patience how long a move waits for their work at most; empty for as long as that takes
 */
public record RebalanceRule(boolean allowed, Optional<Duration> patience) {

  /** What can be said, for messages. */
  public static final String FORMS =
      "'when-idle', 'never', or a duration from 0s to 365d, such as 10m or PT10M";

  /** They are moved once no work is interrupted by it. */
  public static final RebalanceRule WHEN_IDLE = new RebalanceRule(true, Optional.empty());

  public static final RebalanceRule NEVER = new RebalanceRule(false, Optional.empty());

  private static final Duration YEAR = Duration.ofDays(365);

  /** They are moved when they are idle, or have been waited for so long. */
  public static RebalanceRule within(Duration patience) {
    return new RebalanceRule(true, Optional.of(patience));
  }

  /** The rule that is written so; empty if none is. */
  public static Optional<RebalanceRule> parse(String text) {
    return switch (text) {
      case "when-idle" -> Optional.of(WHEN_IDLE);
      case "never" -> Optional.of(NEVER);
      default -> duration(text).map(RebalanceRule::within);
    };
  }

  private static Optional<Duration> duration(String text) {
    try {
      return Optional.of(Durations.parse(text))
          .filter(given -> !given.isNegative() && given.compareTo(YEAR) <= 0);
    } catch (DateTimeParseException notADuration) {
      return Optional.empty();
    }
  }

  /** Whether a child that is at work stays, after it has been asked for so long. */
  public boolean spares(Duration asked) {
    return patience.isEmpty() || asked.compareTo(patience.get()) < 0;
  }
}
