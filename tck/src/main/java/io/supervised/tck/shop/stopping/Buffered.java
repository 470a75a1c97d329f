package io.supervised.tck.shop.stopping;

import io.supervised.BeforeLastSnapshot;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

/** An entity that moves its count into its state only when it stops. */
@SupervisedEntity
public class Buffered {

  @Keep
  private long flushed;

  private long buffer;

  @ReadOnly
  public long add(int amount) {
    buffer += amount;
    return flushed + buffer;
  }

  @BeforeLastSnapshot
  void flush() {
    flushed += buffer;
    buffer = 0;
  }
}
