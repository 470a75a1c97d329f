package com.example.shop;

/** The order belongs to another customer. */
public class ForeignOrderException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  ForeignOrderException(String order) {
    super("Order " + order + " belongs to another customer");
  }
}
