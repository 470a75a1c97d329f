package io.supervised;

/**
 * The base class of the exceptions of this library. Each message starts with a stable id such as
 * {@code SUPV00174}, which the manual and the logs also use. The wording after the id may change
 * between releases.
 */
public class SupervisedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Whether this is a refusal on a thread whose effects the node did not record. */
  @SuppressWarnings("UnusedVariable") // the engine has a handle to it
  private transient volatile boolean unobserved;

  /**
   * Creates an exception without a cause.
   *
   * @param message the detail message, starting with a message id
   */
  public SupervisedException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause.
   *
   * @param message the detail message, starting with a message id
   * @param cause the cause
   */
  public SupervisedException(String message, Throwable cause) {
    super(message, cause);
  }
}
