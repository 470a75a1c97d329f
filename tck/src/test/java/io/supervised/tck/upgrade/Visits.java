package io.supervised.tck.upgrade;

import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

/** An entity that is passivated soon. It uses nothing that the previous version lacks. */
@SupervisedEntity(passivateAfter = "PT1S")
public class Visits {

  @Keep
  @Indexed
  private int count;

  public int add() {
    return ++count;
  }

  @ReadOnly
  public int count() {
    return count;
  }
}
