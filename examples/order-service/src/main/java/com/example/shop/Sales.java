package com.example.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The table of sales. */
@ApplicationScoped
public class Sales {

  @PersistenceContext
  EntityManager database;

  /** Needs a transaction. Recording a sale again changes nothing. */
  public void record(Sale sale) {
    database.merge(sale);
  }

  public long unitsOf(String sku) {
    Long units = database
        .createQuery("select sum(s.quantity) from Sale s where s.sku = :sku", Long.class)
        .setParameter("sku", sku)
        .getSingleResult();
    return units == null ? 0 : units;
  }
}
