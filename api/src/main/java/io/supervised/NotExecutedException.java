package io.supervised;

/**
 * The call or operation certainly changed no kept state, so it can be retried. Subclasses identify specific reasons.
 *
 * <p>Usually the method did not run. In a {@link UnitOfWork}, or if it assigns a {@linkplain Indexed#unique unique
 * value}, it can have run and been rolled back. Its external effects then remain.
 *
 * <p>If a refusal ends a method that may have kept a change or changed another child, its caller gets an {@link OutcomeUnknownException}
 * with the refusal as its cause. Only {@link NoSuchChildException}, {@link WrongTypeException}, {@link CallDeniedException}, {@link
 * CallCycleException}, {@link IdempotencyConflictException} and the application's own subclasses keep their class. They then concern the
 * nested call alone, and have a {@linkplain #getSuppressed() suppressed} {@code OutcomeUnknownException}.
 *
 * <p>{@link DuplicateValueException} and {@link ChildConflictException} keep their class in the same way. These rules
 * also apply to the cause of a {@code CompletionException} or {@code ExecutionException}. Within an exception of the
 * application, a refusal keeps its class and gets the suppressed exception. The refusal of a unit of work is never
 * changed, because a unit undoes all its calls.
 */
public class NotExecutedException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public NotExecutedException(String message) {
    super(message);
  }
}
