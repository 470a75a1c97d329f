package io.supervised.tck.shop.callers;

import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Set;

/** The handlers of a reminder and of a reliable message as callers. */
@SupervisedEntity
@SuppressWarnings("NullAway.Init") // injected
public class Courier {

  /** The reminder. */
  public record Alarm() {}

  /** The reliable message. */
  public record Letter() {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Courier> couriers;

  @Inject
  CallerIdentity caller;

  @Inject
  Rights rights;

  @Keep
  private String seen = "";

  public void remind() {
    self.remind("alarm", Duration.ofMillis(1), new Alarm());
  }

  public void sendTo(String courier) {
    self.sendReliably(couriers.child(courier), new Letter());
  }

  /** Notes the rights before, within and after a block that acts as a manager. */
  @Receive
  void ring(Alarm alarm) {
    seen = String.join(
        ", ",
        rights.ofCaller(),
        caller.callAs("night-shift", Set.of("manager"), rights::ofCaller),
        rights.ofCaller());
  }

  @Receive
  void read(Letter letter) {
    seen = rights.ofCaller();
  }

  @ReadOnly
  public String seen() {
    return seen;
  }
}
