package com.example.orders;

import io.smallrye.mutiny.Uni;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * A saga: reserves the stock, charges the wallet and ships. If the payment is declined, it releases
 * the stock. Each step commits together with the message that starts the next one.
 */
@SupervisedEntity(expireAfter = "1d")
public class Order {

  public enum Status {
    PLACED,
    RESERVED,
    PAID,
    SHIPPED,
    OUT_OF_STOCK,
    DECLINED,
    RELEASED
  }

  public record Step(Status status, Instant time, String node) {}

  /** The steps only grow, so the longer of two views is the newer one. */
  public record View(String id, Purchase purchase, int euros, List<Step> steps) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<Stock> stocks;

  @Inject
  Entities<Wallet> wallets;

  @Inject
  @ClusterWide
  Event<View> changed;

  @ConfigProperty(name = "orders.packing-time")
  Duration packingTime;

  @Keep
  private Purchase purchase;

  @Keep
  private List<Step> steps = new ArrayList<>();

  /** Starts the saga, unless it has started, and returns the order as it is. */
  public Uni<View> place(Purchase wanted) {
    if (purchase == null) {
      purchase = wanted;
      advance(Status.PLACED);
    }
    return Uni.createFrom().item(view());
  }

  @Receive
  void advance(Status status) {
    steps.add(new Step(status, self.now(), self.node().name()));
    switch (status) {
      case PLACED -> tellStock(new Stock.Reserve(self.id(), purchase.quantity()));
      case RESERVED ->
        self.sendReliably(
            wallets.child(purchase.customer()), new Wallet.Charge(self.id(), purchase.euros()));
      case PAID -> self.remind("packed", packingTime, Status.SHIPPED);
      case DECLINED -> tellStock(new Stock.Release(self.id(), purchase.quantity()));
      case SHIPPED, OUT_OF_STOCK, RELEASED -> {}
    }
    changed.fire(view()); // leaves after the commit
  }

  private void tellStock(Object message) {
    self.sendReliably(stocks.child(purchase.product().name()), message);
  }

  @ReadOnly
  public View view() {
    int euros = purchase == null ? 0 : purchase.euros();
    return new View(self.id(), purchase, euros, List.copyOf(steps));
  }
}
