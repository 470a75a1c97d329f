package io.supervised;

/**
 * The call, lookup, read, query or deletion did not run, because {@code @RolesAllowed} or {@code @DenyAll} excludes the caller. The child
 * keeps running.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 *
 * <p>An annotation on a stereotype counts as one on the class or method that has the stereotype, and the user must
 * satisfy those of all stereotypes. An annotation on an interface applies to the methods of that interface, or to all
 * methods if it has none. Timers, reminders, expiry, passivation, and a child that reads or ends itself need no role.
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
