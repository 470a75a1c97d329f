package io.supervised.tck.upgrade;

import io.supervised.CallerIdentity;
import io.supervised.Supervised;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Inject;

/** A restricted child on each node. */
@Supervised(everyNode = true)
@RolesAllowed("manager")
public class Safe {

  /** The system property that deploys this bean. */
  static final String ENABLED = "upgrade.safe";

  @Inject
  CallerIdentity caller;

  public String open() {
    return "opened by " + caller.name().orElse("nobody");
  }
}
