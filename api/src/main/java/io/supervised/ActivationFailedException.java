package io.supervised;

/**
 * The call did not run, because its child failed to start. The message has the class and message of the cause, and the log of the child's node
 * has the stack trace. The child's saved state is unchanged.
 *
 * <p>A call to an {@link Supervised#onDemand() on-demand} child fails as soon as one attempt has failed. A call to any other child waits for
 * further attempts until its deadline.
 */
public class ActivationFailedException extends NotExecutedException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public ActivationFailedException(String message) {
    super(message);
  }
}
