package io.supervised.faults.combination.feature;

import io.supervised.NotExecutedException;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The units of an ordinary bean that cannot be repeated compete with all others. Their caller repeats an aborted one. */
public final class WaitingUnits implements Feature {

  @ApplicationScoped
  public static class Cashier {

    @Inject
    Bank bank;

    /** Begins to wait at its first conflict, because it has drained its argument. */
    @UnitOfWork
    public void drain(Queue<Transfer> transfers) {
      book(transfers.remove());
    }

    @UnitOfWork(repeat = false)
    public void pay(Transfer transfer, AtomicInteger runs) {
      if (runs.incrementAndGet() > 1) {
        bank.witness().violated("the unit of " + transfer.key() + " has run twice");
      }
      book(transfer);
    }

    private void book(Transfer transfer) {
      bank.visit(
          transfer, transfer.accounts(), account -> account.bookOnce(transfer.key(), transfer));
    }
  }

  /** Repeats a request with new arguments after a deadlock or a lost participant. A refusal needs a disturbance. */
  static <T> T untilNotAborted(Bank bank, Transfer transfer, Supplier<T> request) {
    while (true) {
      try {
        return request.get();
      } catch (UnitAbortedException aborted) {
        bank.witness().aborted(transfer);
        if (aborted.getCause() instanceof NotExecutedException refusal) {
          throw refusal;
        }
      }
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Cashier.class);
  }

  @Override
  public void operate(Client client) {
    boolean drains = client.random().nextBoolean();
    client.transfer(
        Transfer.Kind.UNIT,
        (bank, transfer) -> untilNotAborted(bank, transfer, () -> {
          if (drains) {
            bank.bean(Cashier.class).drain(new ArrayDeque<>(List.of(transfer)));
          } else {
            bank.bean(Cashier.class).pay(transfer, new AtomicInteger());
          }
          return transfer;
        }));
  }
}
