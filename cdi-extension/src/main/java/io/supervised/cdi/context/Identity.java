package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import java.util.Optional;
import java.util.Set;

/** A user and the roles that a call carries. */
record Identity(Optional<String> name, Set<String> roles) implements CallerIdentity {

  static final Identity ANONYMOUS = new Identity(Optional.empty(), Set.of());

  @Override
  public boolean isInRole(String role) {
    return role.equals("**") ? name.isPresent() : roles.contains(role);
  }
}
