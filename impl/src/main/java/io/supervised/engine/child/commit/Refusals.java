package io.supervised.engine.child.commit;

import io.supervised.ActivationFailedException;
import io.supervised.ChildConflictException;
import io.supervised.DuplicateValueException;
import io.supervised.GivenUpException;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.StateUnavailableException;
import io.supervised.StoreUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.spi.Failures;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Keeps an exception that says "no effect" from passing for the outcome of a method that has had one. */
public final class Refusals {

  /** Programs catch all other refusals for their meaning, including their own subclasses of these. */
  private static final Set<Class<?>> ADVISING_RETRY = Set.of(
      NotExecutedException.class,
      OverloadedException.class,
      QuorumLostException.class,
      StoreUnavailableException.class,
      StateUnavailableException.class,
      ActivationFailedException.class,
      GivenUpException.class,
      OutboxFullException.class);

  /**
   * The mark is a field of the exception. In an overload, a weak set would keep so many stack traces beyond their first
   * collection that they fill the heap.
   */
  private static final VarHandle UNOBSERVED = unobservedField();

  private Refusals() {}

  private static VarHandle unobservedField() {
    try {
      return MethodHandles.privateLookupIn(SupervisedException.class, MethodHandles.lookup())
          .findVarHandle(SupervisedException.class, "unobserved", boolean.class);
    } catch (ReflectiveOperationException otherRelease) {
      throw new LinkageError("supervised-api is not of the same release", otherRelease);
    }
  }

  /** Notes that a refusal comes from a thread without a record, so nothing tells what that thread had done before. */
  static void markUnobserved(SupervisedException refusal) {
    UNOBSERVED.setVolatile(refusal, true);
  }

  static boolean isUnobserved(Throwable refusal) {
    return refusal instanceof SupervisedException own && (boolean) UNOBSERVED.getVolatile(own);
  }

  /** Whether an exception invites its caller to make the same call again. */
  public static boolean advisesRetry(Throwable thrown) {
    return ADVISING_RETRY.contains(thrown.getClass());
  }

  /** Whether a failure says that its call has had no effect. */
  static boolean deniesEffect(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    return (cause instanceof NotExecutedException
            || cause instanceof OutboxFullException
            || cause instanceof DuplicateValueException
            || cause instanceof ChildConflictException)
        && !hasSuppressedUnknownOutcome(cause);
  }

  private static boolean hasSuppressedUnknownOutcome(Throwable refusal) {
    return Stream.of(refusal.getSuppressed()).anyMatch(OutcomeUnknownException.class::isInstance);
  }

  /**
   * What the caller gets for the exception of a method that has had an effect. A refusal that keeps its class gains a
   * suppressed exception, so that a calling child counts the effect even if it catches the refusal.
   */
  public static Throwable afterEffect(String child, Throwable thrown) {
    Throwable refusal =
        thrown instanceof ExecutionException ? thrown.getCause() : Futures.unwrap(thrown);
    if (refusal == null || !advisesRetry(refusal)) {
      return marked(child, thrown);
    }
    Throwable partial = inPart(child, refusal).initCause(refusal);
    if (thrown instanceof ExecutionException) {
      return new ExecutionException(partial);
    }
    return thrown instanceof CompletionException ? new CompletionException(partial) : partial;
  }

  /** Adds that suppressed exception to the refusal within a failure, and returns the failure. */
  static Throwable marked(String child, Throwable thrown) {
    within(thrown).ifPresent(refusal -> refusal.addSuppressed(inPart(child, refusal)));
    return thrown;
  }

  /** The refusal that a caller would find by unwrapping a failure. */
  static Optional<Throwable> within(Throwable failure) {
    return Failures.withCauses(failure)
        .filter(SupervisedException.class::isInstance)
        .findFirst()
        .filter(Refusals::deniesEffect);
  }

  private static Throwable inPart(String child, Throwable refusal) {
    return ChildLog.LOG.executedInPart(child, refusal.getClass().getSimpleName());
  }

  /** The refusal that has caused an unknown outcome, which tells whether waiting can help; otherwise the failure. */
  public static Throwable reasonOf(Throwable failure) {
    Throwable cause = Futures.unwrap(failure) instanceof OutcomeUnknownException unknown
        ? unknown.getCause()
        : null;
    return cause != null && advisesRetry(cause) ? cause : failure;
  }
}
