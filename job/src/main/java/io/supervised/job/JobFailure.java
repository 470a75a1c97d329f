package io.supervised.job;

/**
 * A permanent failure. A handler throws it to fail its job without a further attempt. A caller gets it in place of the result
 * of a job that has failed or was cancelled. It is recorded as text, and therefore arrives without a cause.
 */
public final class JobFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a failure.
   *
   * @param message of which 1,000 characters are recorded; operators can read it
   */
  public JobFailure(String message) {
    super(message);
  }

  /**
   * Creates a failure with a cause.
   *
   * @param message of which 1,000 characters are recorded; operators can read it
   * @param cause its class and message are recorded after that message, and the node logs its stack trace
   */
  public JobFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
