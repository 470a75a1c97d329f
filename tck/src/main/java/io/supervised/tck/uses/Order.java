package io.supervised.tck.uses;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;

/** A state machine per order. Its transitions run one at a time, whichever node requests them. */
@Supervised(
    onDemand = true,
    names = "order-[0-9]+",
    passivateAfter = "PT1H",
    durability = Durability.EACH_CALL,
    keepOn = IllegalStateException.class)
public class Order {

  /** The status of an order. */
  public enum Step {
    NEW,
    PAID,
    SENT
  }

  @Keep
  private Step step = Step.NEW;

  public void pay() {
    go(Step.NEW, Step.PAID);
  }

  public void send() {
    go(Step.PAID, Step.SENT);
  }

  private void go(Step from, Step to) {
    if (step != from) {
      throw new IllegalStateException("The order is " + step + ", not " + from);
    }
    step = to;
  }
}
