package io.supervised;

/**
 * The failure of a run that has exceeded its {@link TimeLimit}, as an {@link Undeliverable} method receives it. The cause is the
 * exception with which the method ended, if any.
 */
public class TimeLimitExceededException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param message names the method, the child and the limit
   */
  public TimeLimitExceededException(String message) {
    super(message);
  }
}
