package com.example.orders;

public enum Product {
  TEA(4),
  COFFEE(9),
  TEAPOT(35);

  final int euros;

  Product(int euros) {
    this.euros = euros;
  }
}
