package io.supervised.tck.application;

import io.supervised.ChildContext;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;

/** An entity that counts its calls, and is passivated soon. */
@SupervisedEntity(passivateAfter = "1s")
public class Ticket {
  @Inject
  ChildContext self;

  @Keep
  @Indexed
  private int count;

  /** Returns the id and the new count. */
  public String punch() {
    return self.id() + "=" + ++count;
  }

  public void punchAndFail() {
    count++;
    throw new IllegalStateException("refused");
  }
}
