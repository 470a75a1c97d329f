package io.supervised;

/** The call did not run, because its idempotency key was used for another method or other arguments. A retry needs a new key. */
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
