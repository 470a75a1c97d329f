package io.supervised.tck.application;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;

/** A durable child that counts its calls. */
@Supervised(onDemand = true, names = "counter-.+", durability = Durability.EACH_CALL)
public class Counter {

  @Keep
  private int count;

  public int next() {
    return ++count;
  }
}
