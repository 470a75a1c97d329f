package io.supervised;

/**
 * The call has had no effect, because its idempotency key was used for another method or other arguments, or because
 * only a part of its {@link UnitOfWork} was a repetition. A retry needs a new key.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 */
public class IdempotencyConflictException extends NotExecutedException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public IdempotencyConflictException(String message) {
    super(message);
  }
}
