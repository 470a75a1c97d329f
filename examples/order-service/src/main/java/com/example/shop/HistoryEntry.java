package com.example.shop;

import io.supervised.event.EventDelivery;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** One change of an order's status, as a row. The id of the event is its key. */
@Entity
public class HistoryEntry {

  @Id
  private String event;

  private String orderId;
  private String status;
  private long epochMillis;

  protected HistoryEntry() {}

  HistoryEntry(Order.Changed change, EventDelivery delivery) {
    this.event = delivery.id();
    this.orderId = change.order();
    this.status = change.status().name();
    this.epochMillis = delivery.fired().toEpochMilli();
  }

  public String getEvent() {
    return event;
  }

  public String getOrderId() {
    return orderId;
  }

  public String getStatus() {
    return status;
  }

  public long getEpochMillis() {
    return epochMillis;
  }
}
