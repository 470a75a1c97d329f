package io.supervised;

/**
 * A {@link UnitOfWork} was rolled back, and the node cannot repeat it. The unit has changed no entity. The message names
 * the parameter or the setting that prevents the repetition, and the remedy.
 *
 * <p>This is not a {@link NotExecutedException}, because the method has run: it may have consumed or changed its
 * arguments, or written rows in a JTA transaction. Repeat the call only with new arguments, and in a new
 * transaction.
 */
public class UnitAbortedException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public UnitAbortedException(String message) {
    super(message);
  }
}
