package com.example.orders;

import com.example.orders.Order.Status;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;

/** The money of one customer. A reliable message changes it exactly once, even after a failover. */
@SupervisedEntity
public class Wallet {

  public record Charge(String order, int euros) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Order> orders;

  @Keep
  private int euros = 50;

  @Receive
  void charge(Charge charge) {
    boolean covered = charge.euros() <= euros;
    if (covered) {
      euros -= charge.euros();
    }
    self.sendReliably(orders.child(charge.order()), covered ? Status.PAID : Status.DECLINED);
  }
}
