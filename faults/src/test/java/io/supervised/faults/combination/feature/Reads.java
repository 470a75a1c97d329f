package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.combination.bank.Account;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import java.util.Optional;

/** {@code read} and a read-only call see an acknowledged unit at each of its accounts, on any node. */
public final class Reads implements Feature {

  @Override
  public void operate(Client client) {
    client
        .transfer(
            Transfer.Kind.UNIT,
            (bank, transfer) -> bank.account(transfer.payer()).pay(transfer.key(), transfer))
        .ifPresent(transfer -> {
          for (String id : transfer.accounts()) {
            Optional<Long> booked = client.ask(
                "reads " + id,
                bank -> bank.accounts()
                    .read(id, Account.Extract.class)
                    .map(account -> account.journal().getOrDefault(transfer.number(), 0L)));
            assertThat(booked)
                .as("what a read of %s shows of %s", id, transfer.key())
                .contains(transfer.amountFor(id));
            boolean seen =
                client.ask("asks " + id, bank -> bank.account(id).hasBooked(transfer.number()));
            assertThat(seen)
                .as("whether a call to %s sees %s", id, transfer.key())
                .isTrue();
          }
        });
  }
}
