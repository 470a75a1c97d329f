package io.supervised.engine;

import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.failure.MessageParser;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.spi.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives libraries the engine's classification of exceptions, and its delays after them. */
public record NodeFailures(Supplier<RetryDelays> delays) implements Failures {

  @Override
  public Duration retryDelay(Duration first, Duration longest, int failures) {
    return delays.get().after(first, longest, failures);
  }

  @Override
  public boolean isOfApplication(Throwable failure) {
    return FailureReason.of(failure) == FailureReason.APPLICATION;
  }

  @Override
  public boolean isTransient(Throwable failure) {
    return DeliveryRules.isTransient(failure);
  }

  @Override
  public boolean isTooLarge(Throwable failure) {
    return FailureReason.TOO_LARGE.hasCaused(failure);
  }

  @Override
  public boolean isRecorded(Throwable failure) {
    return FailureReason.of(failure) == FailureReason.RECORDED;
  }

  @Override
  public Optional<String> sourceOf(ClassCastException cast) {
    return MessageParser.sourceOf(cast);
  }

  @Override
  public Throwable forLog(Throwable failure) {
    return Thrown.printable(failure);
  }
}
