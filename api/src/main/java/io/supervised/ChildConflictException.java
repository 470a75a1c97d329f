package io.supervised;

/**
 * A child was not started, because its name is already used with a different specification or
 * placement. An existing child is not affected.
 */
public class ChildConflictException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, with the message id and both specifications
   */
  public ChildConflictException(String message) {
    super(message);
  }
}
