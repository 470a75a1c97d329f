package io.supervised.tck.upgrade;

import io.supervised.Keep;
import io.supervised.Supervised;

/** A child that starts on demand and is passivated soon. It uses nothing that the previous version lacks. */
@Supervised(onDemand = true, names = "basket-.+", passivateAfter = "PT1S")
public class Basket {

  @Keep
  private int items;

  public int put() {
    return ++items;
  }
}
