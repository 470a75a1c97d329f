package io.supervised;

/**
 * The call or operation did not run, because no child has that name. For an
 * {@link Supervised#everyNode() everyNode} child, {@code bean@node}, it is also thrown if that node
 * has not been a member since this node joined. Correct the name, or start the child.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 */
public class NoSuchChildException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public NoSuchChildException(String message) {
    super(message);
  }
}
