package io.supervised.cdi.context;

import java.util.Optional;
import java.util.Set;

/** A user and the roles that a call carries. */
record Identity(Optional<String> name, Set<String> roles) {

  static final Identity ANONYMOUS = new Identity(Optional.empty(), Set.of());

  boolean isInRole(String role) {
    return role.equals("**") ? name.isPresent() : roles.contains(role);
  }
}
