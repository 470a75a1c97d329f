package com.example.shop;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;

/** The stock of one product. Its calls run one at a time, so it never oversells. */
@SupervisedEntity
public class Stock {

  public record Reserve(String order, int quantity) {}

  public record Release(int quantity) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Order> orders;

  @Keep
  private long available;

  /** Adds units once per key, and returns the new level. */
  public long restock(@IdempotencyKey String key, int quantity) {
    available += quantity;
    return available;
  }

  @Receive
  void reserve(Reserve request) {
    boolean granted = request.quantity() <= available;
    if (granted) {
      available -= request.quantity();
    }
    self.sendReliably(orders.child(request.order()), new Order.Reservation(granted));
  }

  @Receive
  void release(Release release) {
    available += release.quantity();
  }

  @ReadOnly
  public long available() {
    return available;
  }
}
