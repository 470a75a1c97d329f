package io.supervised.tck.modules.startup;

import io.supervised.tck.lifetime.Logbook;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** Calls a child without holding up the start. */
@Stateless
@SuppressWarnings("NullAway.Init") // injected
public class Errand {

  @Inject
  Buyer buyer;

  @Asynchronous
  public void run() {
    Logbook.record("early: asynchronous method", buyer::answer);
  }
}
