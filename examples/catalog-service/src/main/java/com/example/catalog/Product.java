package com.example.catalog;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A product of one seller. Each job writes only its own columns, so that concurrent ones lose no change. */
@Entity
public class Product {

  @Id
  String sku;

  String seller;
  String title;
  long cents;

  /** The price that the marketplace shows. */
  long listedCents;

  @Column(length = 1_000)
  String listingFailure;

  String keywords;

  /** What a client sees. */
  public record View(
      String title, long cents, long listedCents, String listingFailure, String keywords) {}

  View view() {
    return new View(title, cents, listedCents, listingFailure, keywords);
  }
}
