package io.supervised;

/**
 * The call or operation certainly did not run, so it is safe to retry. Subclasses identify specific
 * reasons.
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
