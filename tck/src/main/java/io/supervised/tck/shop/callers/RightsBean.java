package io.supervised.tck.shop.callers;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** A session bean as the caller. */
@Stateless
@SuppressWarnings("NullAway.Init") // injected
public class RightsBean {

  @Inject
  Rights rights;

  public String ofCaller() {
    return rights.ofCaller();
  }
}
