package io.supervised.tck.modules.listener;

import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.shop.ShopChild;
import io.supervised.tck.modules.startup.Buyer;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Calls children while its WAR starts. */
@WebListener
@SuppressWarnings("NullAway.Init") // injected
public class ShopListener implements ServletContextListener {

  @Inject
  ShopChild shop;

  @Inject
  Buyer buyer;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    Logbook.record("early: listener", shop::call);
    Logbook.record("early: session bean for a listener", buyer::answer);
  }
}
