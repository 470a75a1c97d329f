package io.supervised;

import java.util.Optional;

/**
 * The user on whose behalf the current thread runs. Any bean can inject it. Thread-safe: each method answers for the calling thread.
 *
 * <p>During a call of a child, this is the user who made the call, on whichever node, also through other children. Elsewhere it is the user
 * that a call would carry. Timers, work loops and continuations of a stage have no caller. The user is always anonymous unless {@code
 * supervised.context.principal} or {@code supervised.context.enforce-roles} is {@code true}.
 */
public interface CallerIdentity {

  /**
   * Returns the name of the user's principal.
   *
   * @return empty for an anonymous user
   */
  Optional<String> name();

  /**
   * Tests a role. Calls carry only the roles named by {@code @RolesAllowed} or {@code @DeclareRoles} on a supervised bean, or by {@code
   * supervised.context.roles}.
   *
   * @param role a role name, or {@code **} for any authenticated user
   * @return whether the user has the role and calls carry it
   */
  boolean isInRole(String role);
}
