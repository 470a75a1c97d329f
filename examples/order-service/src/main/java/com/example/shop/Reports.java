package com.example.shop;

import io.supervised.Entities;
import jakarta.annotation.security.DeclareRoles;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** A session bean that calls an entity from within its transaction, as its own caller. The entity checks the role. */
@Stateless
@DeclareRoles("manager")
@PermitAll
public class Reports {

  @Inject
  Entities<Stock> stocks;

  public Stock.Report of(String sku) {
    return stocks.ifExists(sku).map(Stock::report).orElse(new Stock.Report(0, 0));
  }
}
