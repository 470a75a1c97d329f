package io.supervised;

/**
 * The call was sent and may have run: the child's node failed or became unreachable, or the
 * deadline expired before the reply arrived. The call does not start after its deadline, but may
 * still be running. Retry only if it is idempotent.
 *
 * <p>Also thrown if a method has run in part: it may have kept a change or changed another child before it ended with a refusal, which is
 * the cause. The {@link IdempotencyKey} of a call does not protect the calls that its method makes outside a {@link UnitOfWork}.
 */
public class OutcomeUnknownException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public OutcomeUnknownException(String message) {
    super(message);
  }
}
