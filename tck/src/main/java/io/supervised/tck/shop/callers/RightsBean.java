package io.supervised.tck.shop.callers;

import jakarta.annotation.security.DeclareRoles;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** A session bean as the caller. */
@Stateless
@DeclareRoles("manager")
@PermitAll
@SuppressWarnings("NullAway.Init") // injected
public class RightsBean {

  @Inject
  Rights rights;

  public String ofCaller() {
    return rights.ofCaller();
  }
}
