package com.example.shop;

/** The stock of a product has fewer units than an order asks for. */
public class OutOfStockException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  OutOfStockException(String sku, long available) {
    super("The stock of " + sku + " has only " + available);
  }
}
