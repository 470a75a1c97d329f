package io.supervised;

/**
 * The call did not run, because too many calls are queued for the child
 * ({@code supervised.mailbox.capacity}) or running on its node. Retry later with fewer concurrent
 * calls.
 *
 * <p>Also thrown by the start of a new child while a node without a working store is near its heap limit.
 */
public class OverloadedException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public OverloadedException(String message) {
    super(message);
  }
}
