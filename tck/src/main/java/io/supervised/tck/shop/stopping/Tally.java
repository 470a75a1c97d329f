package io.supervised.tck.shop.stopping;

import io.supervised.Keep;
import io.supervised.Supervised;

/** A singleton that the test configures with the durability {@code handoff}. */
@Supervised
public class Tally {

  @Keep
  private long count;

  public long add(int amount) {
    count += amount;
    return count;
  }
}
