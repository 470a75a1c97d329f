package com.example.shop;

import io.supervised.CallerIdentity;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.event.Durable;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * One order: it reserves stock, waits for the payment, and releases the stock if none arrives. Each
 * method commits its state, reminders, messages and events together or not at all.
 */
@SupervisedEntity
public class Order {

  private static final String TIMEOUT = "payment-timeout";

  public enum Status {
    NEW,
    RESERVING,
    OUT_OF_STOCK,
    AWAITING_PAYMENT,
    PAID,
    CANCELLED
  }

  public record Item(
      @Identifier String sku,
      @Positive(message = "The quantity must be positive") int quantity) {}

  public record Summary(Status status, Item item, String receipt) {}

  /** The stock's answer to {@link Stock.Reserve}. */
  public record Reservation(boolean granted) {}

  public record PaymentOverdue() {}

  public record Changed(String order, Status status) {}

  @Inject
  ChildContext self;

  @Inject
  CallerIdentity caller;

  @Inject
  Entities<Stock> stocks;

  @Inject
  @Durable
  Event<Changed> changed;

  @Inject
  @ConfigProperty(name = "shop.payment-timeout")
  Duration paymentTimeout;

  @Keep
  @Indexed
  private Status status = Status.NEW;

  @Keep
  @Indexed
  private String customer;

  @Keep
  @Indexed
  private Instant placed;

  @Keep
  private Item item;

  @Keep
  private String receipt;

  /** Places the order. Repeating the call with the same item changes nothing. */
  @RolesAllowed("**")
  public Summary place(Item wanted) {
    expectCustomer();
    if (!wanted.equals(item)) {
      expect(Status.NEW);
      customer = caller.name().orElseThrow();
      placed = Instant.now();
      item = wanted;
      become(Status.RESERVING);
      self.sendReliably(stock(), new Stock.Reserve(self.id(), item.quantity()));
    }
    return summary();
  }

  @Receive
  void reserved(Reservation reservation) {
    if (reservation.granted()) {
      become(Status.AWAITING_PAYMENT);
      self.remind(TIMEOUT, paymentTimeout, new PaymentOverdue());
    } else {
      become(Status.OUT_OF_STOCK);
    }
  }

  /**
   * Replaces the item before the payment. The order and both stocks change together, so the customer
   * keeps the old reservation if the new item is out of stock. Repeating the call changes nothing.
   */
  @UnitOfWork
  @RolesAllowed("**")
  public Summary change(Item wanted) {
    expectCustomer();
    expect(Status.AWAITING_PAYMENT);
    stocks.get(item.sku()).putBack(item.quantity());
    stocks.get(wanted.sku()).take(wanted.quantity());
    item = wanted;
    return summary();
  }

  /** Records the payment. A retry with the same key returns the same receipt. */
  @RolesAllowed("**")
  public Summary pay(@IdempotencyKey String key) {
    expectCustomer();
    expect(Status.AWAITING_PAYMENT);
    become(Status.PAID);
    receipt = UUID.randomUUID().toString();
    self.cancelReminder(TIMEOUT);
    self.sendReliably(stock(), new Stock.Sold(receipt, item.quantity()));
    return summary();
  }

  @Receive
  void cancel(PaymentOverdue overdue) {
    become(Status.CANCELLED);
    self.sendReliably(stock(), new Stock.Release(item.quantity()));
  }

  @ReadOnly
  @RolesAllowed("**")
  public Summary summary() {
    expectCustomer();
    return new Summary(status, item, receipt);
  }

  private void become(Status next) {
    status = next;
    changed.fire(new Changed(self.id(), next));
  }

  private Child<Stock> stock() {
    return stocks.child(item.sku());
  }

  private void expectCustomer() {
    if (customer != null && !customer.equals(caller.name().orElseThrow())) {
      throw new ForeignOrderException(self.id());
    }
  }

  private void expect(Status expected) {
    if (status != expected) {
      throw new OrderStatusException(status, expected);
    }
  }
}
