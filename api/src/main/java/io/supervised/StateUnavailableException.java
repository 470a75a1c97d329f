package io.supervised;

/**
 * The call or operation did not run, because no node in the cluster has a current copy of the child's state. Thrown only with {@code
 * supervised.registry=distributed}. Nothing has changed, so it is safe to retry. The child is available again when one of its replicas returns,
 * when the store provides the state, or when an operator accepts the loss.
 */
public class StateUnavailableException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the message id, the cause and the remedy
   */
  public StateUnavailableException(String message) {
    super(message);
  }
}
