package io.supervised;

/**
 * The node could not start or join, for example because a setting is invalid, its ports are in use
 * or the cluster refused it. Nothing is left running. Correct the cause stated in the message, and
 * restart the node.
 */
public class StartupException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception without a cause.
   *
   * @param message the detail message, starting with a message id
   */
  public StartupException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause.
   *
   * @param message the detail message, starting with a message id
   * @param cause the cause
   */
  public StartupException(String message, Throwable cause) {
    super(message, cause);
  }
}
