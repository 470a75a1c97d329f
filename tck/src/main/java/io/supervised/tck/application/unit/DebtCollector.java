package io.supervised.tck.application.unit;

import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** An ordinary bean whose unit of work catches the exception of a nested one. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class DebtCollector {

  @Inject
  Cashier cashier;

  @UnitOfWork
  public String collect(String id, int paid) {
    try {
      cashier.depositAndRefuse(id, paid);
      return "done";
    } catch (ArithmeticException refused) {
      return "caught";
    }
  }
}
