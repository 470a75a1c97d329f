package io.supervised.tck.shop.callers;

import io.supervised.CallerIdentity;
import io.supervised.Supervised;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Inject;

/** A child on each node, with a method for everybody, for users, and for managers. */
@Supervised(everyNode = true)
@SuppressWarnings("NullAway.Init") // injected
public class Doorman {

  @Inject
  CallerIdentity caller;

  public String name() {
    return caller.name().orElse("nobody");
  }

  @RolesAllowed("**")
  public String user() {
    return "user";
  }

  @RolesAllowed("manager")
  public String manager() {
    return "manager";
  }
}
