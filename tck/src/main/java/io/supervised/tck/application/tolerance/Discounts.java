package io.supervised.tck.application.tolerance;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Changes the argument of a unit behind the container's proxy. */
@ApplicationScoped
public class Discounts {

  public void applyTo(List<Integer> prices) {
    prices.replaceAll(cents -> cents - 5);
  }
}
