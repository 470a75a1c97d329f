package io.supervised;

/**
 * The call, lookup, read, query or deletion did not run, because {@code @RolesAllowed} or {@code @DenyAll} excludes the caller. The child
 * keeps running.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 */
public class CallDeniedException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param message the detail message
   */
  public CallDeniedException(String message) {
    super(message);
  }
}
