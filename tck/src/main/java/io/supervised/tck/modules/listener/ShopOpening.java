package io.supervised.tck.modules.listener;

import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.shop.ShopChild;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** Calls a child of its own WAR before that has started. */
@Singleton
@Startup
@SuppressWarnings("NullAway.Init") // injected
public class ShopOpening {

  @Inject
  ShopChild shop;

  @PostConstruct
  void open() {
    Logbook.record("early: startup bean of a WAR", shop::call);
  }
}
