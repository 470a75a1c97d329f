package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.Semaphore;

/** A unit reads all accounts, and sees each other unit completely or not at all. */
public final class Totals implements Feature {

  /**
   * Totals run one after another, and take longest. Without a limit, most clients would queue for them, and their latency would reach the
   * deadline on a slow machine. {@link OverloadedUnits} covers overload.
   */
  private final Semaphore running = new Semaphore(2, true);

  @ApplicationScoped
  public static class Auditor {
    @Inject
    Bank bank;

    @UnitOfWork
    public long total(List<String> accounts) {
      return accounts.stream()
          .mapToLong(id -> bank.account(id).balanceOfUnits())
          .sum();
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Auditor.class);
  }

  @Override
  public void operate(Client client) {
    List<String> accounts = client.accounts();
    running.acquireUninterruptibly();
    try {
      long total =
          client.ask("adds up " + accounts, bank -> bank.bean(Auditor.class).total(accounts));
      assertThat(total).as("the total of the units at " + accounts).isZero();
    } finally {
      running.release();
    }
  }

  @Override
  public boolean toleratesRewind() {
    return true;
  }
}
