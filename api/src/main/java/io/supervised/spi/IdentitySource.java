package io.supervised.spi;

import java.util.Optional;

/**
 * Supplies the user that calls carry as their {@link io.supervised.CallerIdentity}. A CDI bean of this type replaces the default, which asks
 * the servlet request and then Jakarta Security.
 *
 * <p>The methods run on the calling thread and must be thread-safe. A {@code ContextNotActiveException} means an anonymous user. Any other
 * exception fails the call with {@link io.supervised.NotExecutedException}.
 */
public interface IdentitySource {

  /**
   * Returns the name of the current user.
   *
   * @return empty for an anonymous user, who has no roles
   */
  Optional<String> name();

  /**
   * Tests a role of the current user.
   *
   * @param role the role name
   * @return whether the user has the role
   */
  boolean isInRole(String role);
}
