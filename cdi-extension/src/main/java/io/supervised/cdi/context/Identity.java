package io.supervised.cdi.context;

import java.util.Optional;
import java.util.Set;

/** A user and the roles that a call carries. */
record Identity(Optional<String> name, Set<String> roles) {

  static final Identity ANONYMOUS = new Identity(Optional.empty(), Set.of());

  /** The user of a request to the admin endpoint, who passes every check. The method that it calls runs anonymously. */
  static final Identity OPERATOR = new Identity(Optional.empty(), Set.of("supervised.operator"));

  boolean isInRole(String role) {
    return role.equals("**") ? name.isPresent() : roles.contains(role);
  }
}
