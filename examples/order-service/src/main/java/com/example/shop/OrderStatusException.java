package com.example.shop;

/** The order's status does not allow the request. */
public class OrderStatusException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  OrderStatusException(Order.Status actual, Order.Status expected) {
    super("The order is " + actual + ", not " + expected);
  }
}
