package io.supervised;

/**
 * The call did not run, because it would deadlock: the target child is waiting, directly or through
 * other children, for the caller. The message lists the children in the cycle. Make one of the
 * calls a {@link Child#cast}, or do not wait for its result.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 *
 * <p>A cycle of waiting calls fails at once, and a deadlock between concurrent calls after 50 to 200 ms. The detection
 * covers waits on the thread of a child, including its life-cycle callbacks, but not its {@link Run} loop.
 */
public class CallCycleException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public CallCycleException(String message) {
    super(message);
  }
}
