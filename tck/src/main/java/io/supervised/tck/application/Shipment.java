package io.supervised.tck.application;

import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.event.Durable;
import io.supervised.tck.application.Newsroom.Section;
import io.supervised.tck.application.Tracking.Arrived;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;

/** An entity that fires a durable event for each stop. */
@SupervisedEntity
@DeliveryPolicy(backoff = "10ms")
public class Shipment {

  @Inject
  @Durable
  Event<Arrived> arrived;

  @Inject
  @Durable
  @Section("customs")
  Event<Arrived> cleared;

  @Inject
  @Durable
  Event<String> unobserved;

  @Keep
  private String place = "depot";

  /** Some places make the call fail, after it has changed the state. */
  public void arrive(String next) {
    place = next;
    (next.equals("border") ? cleared : arrived).fire(new Arrived(next));
    if (next.equals("nowhere")) {
      throw new IllegalStateException("lost");
    } else if (next.equals("unobserved")) {
      unobserved.fire(next);
    }
  }

  @ReadOnly
  public String place() {
    return place;
  }
}
