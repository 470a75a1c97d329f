package io.supervised.tck.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** A row of a {@link Ledger}. Its key is random, so that the database accepts a duplicate and the test sees it. */
@Entity
@SuppressWarnings("UnusedVariable") // the test reads the table
public class Booking {

  @Id
  private String id = UUID.randomUUID().toString();

  private String ledger = "";
  private int serial;

  protected Booking() {}

  Booking(String ledger, int serial) {
    this.ledger = ledger;
    this.serial = serial;
  }
}
