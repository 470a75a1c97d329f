package io.supervised.engine.child.ledger;

import io.supervised.engine.problem.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reports one kind of loss or delay: in the log at most once a minute, and as a problem until its retention has passed without another. Thread-safe. */
public final class LossReport {
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final String kind;
  private final BiFunction<Long, String, String> message;
  private final Duration retention;
  private final Clock clock;
  private Optional<Problem> problem = Optional.empty();
  private Instant listedUntil = Instant.MIN;
  private Instant quietUntil = Instant.MIN;

  /** The message is a function of the total count and the latest child. */
  public LossReport(
      String kind, BiFunction<Long, String, String> message, Duration retention, Clock clock) {
    this.retention = retention;
    this.kind = kind;
    this.message = message;
    this.clock = clock;
  }

  public synchronized void add(String child, long count) {
    Instant now = clock.instant();
    long total = count + problem().map(Problem::count).orElse(0L);
    String text = message.apply(total, child);
    problem =
        Optional.of(new Problem(kind, text, total, problem().map(Problem::since).orElse(now)));
    listedUntil = now.plus(retention);
    if (now.isAfter(quietUntil)) {
      quietUntil = now.plus(LOG_INTERVAL);
      LedgerLog.LOG.warn(text);
    }
  }

  public synchronized Optional<Problem> problem() {
    return clock.instant().isBefore(listedUntil) ? problem : Optional.empty();
  }
}
