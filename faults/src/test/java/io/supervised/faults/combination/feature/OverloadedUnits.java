package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Bursts of units and reads exceed what a vault can serve within their deadline. A unit commits at both of its entities or
 * at neither, a refused one at neither, and none leaves the vault locked.
 */
public final class OverloadedUnits implements Feature {

  private static final List<String> COURIERS = List.of("k0", "k1", "k2", "k3", "k4", "k5");
  private static final Duration SERVICE = Duration.ofMillis(60);
  private static final Duration DEADLINE = SERVICE.multipliedBy(COURIERS.size());

  private final Tickets tickets = new Tickets();

  @SupervisedEntity(passivateAfter = "1s")
  public static class Courier {
    @Inject
    Entities<Vault> vaults;

    @Keep
    List<Integer> delivered = new ArrayList<>();

    /** The second call must pass those that wait for the unit's lock. */
    @UnitOfWork
    public int deliver(int ticket) {
      delivered.add(ticket);
      vaults.get("v0").store(ticket);
      return vaults.get("v0").stored().size();
    }

    @ReadOnly
    public List<Integer> delivered() {
      return delivered;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Vault {
    @Keep
    List<Integer> stored = new ArrayList<>();

    public void store(int ticket) {
      LockSupport.parkNanos(SERVICE.toNanos());
      stored.add(ticket);
    }

    @ReadOnly
    public List<Integer> stored() {
      return stored;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Courier.class, Vault.class);
  }

  @Override
  public void operate(Client client) {
    client.ask(
        "floods vault/v0",
        bank -> tickets.sendAtOnce(COURIERS.size(), (place, ticket) -> {
          var _ = bank.entities(Vault.class).child("v0").within(DEADLINE).callAsync(Vault::stored);
          return bank.entities(Courier.class)
              .child(COURIERS.get(place))
              .within(DEADLINE)
              .callAsync(courier -> courier.deliver(ticket));
        }));
    client.ask("opens vault/v0", bank -> stored(bank).size());
  }

  private static List<Integer> stored(Bank bank) {
    return bank.entities(Vault.class).get("v0").stored();
  }

  @Override
  public void audit(Audit audit) {
    List<Integer> stored = stored(audit.bank());
    tickets.assertEffects("vault/v0", stored, audit);
    assertThat(COURIERS.stream()
            .flatMap(id -> audit.bank().entities(Courier.class).get(id).delivered().stream()))
        .as("the deliveries to vault/v0")
        .containsExactlyInAnyOrderElementsOf(stored);
  }

  @Override
  public Set<String> warnings() {
    return Tickets.WARNINGS;
  }
}
