package com.example.shop;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;

/** Replaces the table of sales where there is no database, and therefore no report. */
@Alternative
@Priority(1)
@ApplicationScoped
public class UnrecordedSales extends Sales {

  @Override
  public void record(Sale sale) {}
}
