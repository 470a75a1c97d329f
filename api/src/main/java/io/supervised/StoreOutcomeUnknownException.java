package io.supervised;

/**
 * The call or operation ran, but the store has not confirmed its change, and {@code supervised.store.on-failure} is {@code refuse}. The change
 * stays in memory and is stored when the store recovers; it may be lost if all nodes stop before that. Retry only if it is idempotent.
 */
public class StoreOutcomeUnknownException extends OutcomeUnknownException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public StoreOutcomeUnknownException(String message) {
    super(message);
  }
}
