package io.supervised.tck.application;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;

/** An entity that expires soon. */
@SupervisedEntity(passivateAfter = "1s", expireAfter = "2s")
public class Voucher {
  @Keep
  private int count;

  public int use() {
    return ++count;
  }
}
