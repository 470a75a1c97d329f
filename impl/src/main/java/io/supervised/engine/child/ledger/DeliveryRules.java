package io.supervised.engine.child.ledger;

import io.supervised.ActivationFailedException;
import io.supervised.ChildFailedException;
import io.supervised.DeliveryPolicy;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.StateUnavailableException;
import io.supervised.StoreUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.TimeLimitExceededException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.codec.OtherReleaseException;
import io.supervised.engine.codec.snapshot.PendingWork;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link DeliveryPolicy} of a bean, with durations in milliseconds. */
@DeliveryPolicy // the defaults
public record DeliveryRules(
    int maxAttempts,
    long backoff,
    long maxBackoff,
    int outboxCapacity,
    long keyRetention,
    int maxKeyBytes,
    int maxConcurrent) {
  public static final DeliveryRules DEFAULT = of(DeliveryRules.class, error -> {});

  private static final int MAX_NAME = 1_024;

  /** Reports each invalid value as a sentence about the bean. */
  public static DeliveryRules of(Class<?> bean, Consumer<String> errors) {
    DeliveryPolicy policy = bean.getAnnotation(DeliveryPolicy.class);
    return policy == null
        ? DEFAULT
        : new DeliveryRules(
            number("maxAttempts", policy.maxAttempts(), 1, Integer.MAX_VALUE, errors),
            millis("backoff", policy.backoff(), errors),
            millis("maxBackoff", policy.maxBackoff(), errors),
            number("outboxCapacity", policy.outboxCapacity(), 1, Integer.MAX_VALUE, errors),
            millis("keyRetention", policy.keyRetention(), errors),
            number("maxKeyBytes", policy.maxKeyBytes(), 8 << 10, 128 << 20, errors),
            number("maxConcurrent", policy.maxConcurrent(), 1, Integer.MAX_VALUE, errors));
  }

  private static int number(String name, int value, int min, int max, Consumer<String> errors) {
    if (value < min || value > max) {
      errors.accept(
          "its @DeliveryPolicy has " + name + " = " + value + "; use " + min + " to " + max);
    }
    return value;
  }

  private static long millis(String name, String text, Consumer<String> errors) {
    try {
      long millis = Durations.parse(text).toMillis();
      if (millis >= 1 && millis <= Duration.ofDays(365).toMillis()) {
        return millis;
      }
    } catch (DateTimeParseException | ArithmeticException invalid) {
      // reported below
    }
    errors.accept(
        "its @DeliveryPolicy has " + name + " = '" + text + "'; use a duration of 1ms to 365d");
    return 1;
  }

  /** Returns a valid reminder name or idempotency key, and throws for any other. */
  public static String checkName(String what, @Nullable String name) {
    if (name == null || name.isBlank() || name.length() > MAX_NAME) {
      throw LedgerLog.LOG.invalidName(what, MAX_NAME);
    }
    return name;
  }

  /** Whether a failure is an outage or backpressure. It parks nothing, or an operator would have to retry every outbox afterwards. */
  public static boolean isTransient(Throwable failure) {
    if (failure instanceof CompletionException || failure instanceof ExecutionException) {
      return failure.getCause() != null && isTransient(failure.getCause());
    } else if (failure instanceof ActivationFailedException) {
      return FailureReason.of(failure) == FailureReason.OUTAGE;
    }
    return failure.getClass() == NotExecutedException.class
        || Stream.of(
                OutcomeUnknownException.class,
                QuorumLostException.class,
                StoreUnavailableException.class,
                StateUnavailableException.class,
                OverloadedException.class,
                OtherReleaseException.class,
                OutboxFullException.class)
            .anyMatch(type -> type.isInstance(failure));
  }

  /** Whether a failure can mean that the receiver waits for the sender: it has not answered in time, or is terminating too. */
  public static boolean maySignalDeadlock(Throwable failure) {
    return failure.getClass() == NotExecutedException.class
        || failure.getClass() == OutcomeUnknownException.class
        || FailureReason.of(failure) == FailureReason.TERMINATING;
  }

  /**
   * Whether the receiver's handler has thrown a failure. The receiver runs it only after finding no receipt, so no earlier attempt was
   * applied either. A failure of the engine proves nothing, even if the handler has only passed it on.
   */
  public static boolean isRejection(Throwable failure) {
    return failure instanceof ChildFailedException
        || failure instanceof TimeLimitExceededException
        || (!(failure instanceof SupervisedException)
            && FailureReason.of(failure) == FailureReason.APPLICATION);
  }

  /** Schedules the next attempt after that many transient failures, which do not count. */
  public Attempts afterOutage(
      Attempts before, String cause, int outages, RetryDelays delays, long now) {
    return new Attempts(
        before.failures(),
        now + delayAfter(before.failures() + outages, delays),
        cause,
        before.status());
  }

  private long delayAfter(int failures, RetryDelays delays) {
    return delays
        .after(Duration.ofMillis(backoff), Duration.ofMillis(maxBackoff), failures)
        .toMillis();
  }

  /** Counts a failure, and schedules the next attempt or parks the delivery. */
  public Attempts afterFailure(
      Attempts before, String cause, boolean mayPark, RetryDelays delays, long now) {
    int failures = before.failures() + 1;

    return new Attempts(
        failures,
        mayPark && failures >= maxAttempts ? PendingWork.NEVER : now + delayAfter(failures, delays),
        cause,
        before.status());
  }
}
