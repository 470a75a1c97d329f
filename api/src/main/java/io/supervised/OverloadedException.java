package io.supervised;

/**
 * The call did not run, because the child or a node is overloaded: the call would have missed its
 * deadline, waiting calls fill their share of the heap, or too many are queued for the child
 * ({@code supervised.mailbox.capacity}) or running on its node. Retry later, at a lower rate.
 *
 * <p>Also thrown by the start of a new child while a node without a working store is near its heap limit.
 *
 * <p>A node that runs its maximum of 1,000 calls queues further ones, and refuses them once all its threads have been
 * busy for two seconds.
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
