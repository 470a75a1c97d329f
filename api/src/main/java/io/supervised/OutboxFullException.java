package io.supervised;

/** A message or reminder was not accepted, because the child has reached {@link DeliveryPolicy#outboxCapacity()}, or its pending messages
 * and reminders would exceed four times {@code supervised.state.max-size}. A synchronous method that lets it escape is rolled back.
 * If an effect of the method remains, its caller gets an {@link OutcomeUnknownException} with this cause. */
public class OutboxFullException extends SupervisedException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public OutboxFullException(String message) {
    super(message);
  }
}
