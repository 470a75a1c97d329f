package io.supervised;

/**
 * The call did not run, because the child is not of the requested type or lacks the method. Call it
 * through its bean class or one of its interfaces. If the bean's methods have changed, deploy the
 * new version on all nodes.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 */
public class WrongTypeException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public WrongTypeException(String message) {
    super(message);
  }
}
