package com.example.orders;

public record Purchase(String customer, Product product, int quantity) {

  public Purchase {
    if (customer == null || customer.isBlank() || customer.length() > 40) {
      throw new IllegalArgumentException("The customer must have 1 to 40 characters");
    } else if (product == null) {
      throw new IllegalArgumentException("The product is missing");
    } else if (quantity < 1 || quantity > 99) {
      throw new IllegalArgumentException("The quantity must be 1 to 99");
    }
  }

  int euros() {
    return quantity * product.euros;
  }
}
