package io.supervised.tck.application.unit;

import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** An ordinary bean, whose units of work the container's interceptor begins. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class Cashier {

  @Inject
  Entities<Savings> accounts;

  /** Credits first, so that an overdraft has the other account to undo. Its lookup is checked at its end. */
  @UnitOfWork
  public void transfer(String from, String to, int cents) {
    accounts.get(to).add(cents);
    accounts.ifExists(from).orElseGet(() -> accounts.get(from)).add(-cents);
  }

  /** Throws after a deposit, which changes nothing if it is zero. */
  @UnitOfWork
  public void depositAndRefuse(String id, int cents) {
    accounts.get(id).add(cents);
    throw new ArithmeticException("overdrawn");
  }

  /** The balances at one moment. */
  @UnitOfWork
  public List<Integer> balances(List<String> ids) {
    List<Integer> balances = new ArrayList<>();
    for (String id : ids) {
      balances.add(accounts.get(id).balance());
    }
    return balances;
  }
}
