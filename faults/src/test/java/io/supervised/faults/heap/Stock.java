package io.supervised.faults.heap;

import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

/** Counts from zero, and is never sold out. */
@SupervisedEntity
public class Stock {

  static final int ITEMS = 200;

  @Keep
  private int available;

  public void add(int count) {
    available += count;
  }

  @ReadOnly
  public int available() {
    return available;
  }
}
