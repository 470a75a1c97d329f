package com.example.orders;

import com.example.orders.Order.Status;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;

/** The stock of one product. It handles one message at a time, so it never oversells. */
@SupervisedEntity
public class Stock {

  public record Reserve(String order, int quantity) {}

  public record Release(String order, int quantity) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Order> orders;

  @Keep
  private int available = 20;

  @Receive
  void reserve(Reserve request) {
    boolean granted = request.quantity() <= available;
    if (granted) {
      available -= request.quantity();
    }
    self.sendReliably(
        orders.child(request.order()), granted ? Status.RESERVED : Status.OUT_OF_STOCK);
  }

  @Receive
  void release(Release request) {
    available += request.quantity();
    self.sendReliably(orders.child(request.order()), Status.RELEASED);
  }

  @ReadOnly
  public int available() {
    return available;
  }
}
