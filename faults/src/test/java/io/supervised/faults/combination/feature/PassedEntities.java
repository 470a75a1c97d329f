package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitAbortedException;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An entity passes itself to the unit of a bean, which competes for the accounts. That unit runs once, and
 * each abort leaves the entity unchanged. */
public final class PassedEntities implements Feature {

  @SupervisedEntity(passivateAfter = "1s")
  public static class Broker {
    @Inject
    Exchange exchange;

    @Inject
    Bank bank;

    @Keep
    List<String> deals = new ArrayList<>();

    /** Returns how often it has noted the transfer. */
    public int arrange(@IdempotencyKey String key, Transfer transfer) {
      try {
        exchange.settle(this, transfer);
      } catch (UnitAbortedException aborted) {
        if (deals.contains(transfer.key())) {
          bank.witness()
              .violated("broker has kept the note of an aborted unit for " + transfer.key());
        }
        throw aborted;
      }
      return Collections.frequency(deals, transfer.key());
    }

    public void note(Transfer transfer) {
      deals.add(transfer.key());
    }
  }

  @ApplicationScoped
  public static class Exchange {
    @Inject
    Bank bank;

    /** The bookings have keys, because the broker commits after the unit, and repeats it after a crash in between. */
    @UnitOfWork
    public void settle(Broker broker, Transfer transfer) {
      broker.note(transfer);
      bank.visit(
          transfer, transfer.accounts(), account -> account.bookOnce(transfer.key(), transfer));
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Broker.class, Exchange.class);
  }

  @Override
  public void operate(Client client) {
    String id = client.name();
    client.transfer(
        Transfer.Kind.UNIT,
        (bank, transfer) -> assertThat(WaitingUnits.untilNotAborted(
                bank,
                transfer,
                () -> bank.entities(Broker.class).get(id).arrange(transfer.key(), transfer)))
            .as("the notes of %s at broker/%s", transfer.key(), id)
            .isOne());
  }
}
