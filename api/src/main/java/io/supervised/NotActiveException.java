package io.supervised;

/**
 * A library has refused a request, because its subject, such as the run of a workflow, has ended or does not exist. In
 * the second case, the cause is a {@link NoSuchChildException}. The request has had no effect.
 */
public abstract class NotActiveException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  protected NotActiveException(String message) {
    super(message);
  }
}
