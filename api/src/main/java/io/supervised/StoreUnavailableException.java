package io.supervised;

/**
 * The call or operation did not run, because the store cannot be written and {@code supervised.store.on-failure} is {@code refuse}. Nothing has
 * changed, so it is safe to retry. The node accepts calls again as soon as a write to the store succeeds.
 */
public class StoreUnavailableException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public StoreUnavailableException(String message) {
    super(message);
  }
}
