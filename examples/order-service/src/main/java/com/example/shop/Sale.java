package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A paid order, as a row for reports. */
@Entity
public class Sale {

  @Id
  private String receipt;

  private String sku;
  private int quantity;

  protected Sale() {}

  Sale(String receipt, String sku, int quantity) {
    this.receipt = receipt;
    this.sku = sku;
    this.quantity = quantity;
  }

  public String getSku() {
    return sku;
  }

  public int getQuantity() {
    return quantity;
  }
}
