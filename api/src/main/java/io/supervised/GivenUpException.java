package io.supervised;

/**
 * The call did not run, because the child exceeded its restart limit and was given up. Correct the
 * cause stated in the message, then call {@link Supervisor#restartChild}.
 */
public class GivenUpException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public GivenUpException(String message) {
    super(message);
  }
}
