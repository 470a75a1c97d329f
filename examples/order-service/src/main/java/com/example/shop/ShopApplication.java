package com.example.shop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Set;

/** Lists the resources and providers. */
@ApplicationPath("/")
public class ShopApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(
        OrderResource.class,
        StockResource.class,
        Problems.FailedCall.class,
        Problems.WrongStatus.class,
        Problems.UnreadableBody.class);
  }
}
