package io.supervised.faults.combination.feature;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;

/** Buyers debit a wallet before or after they call an overloaded stock. An order that was not executed has no debit. */
public final class NestedRefusals implements Feature {
  private static final List<String> BUYERS = List.of("b0", "b1", "b2", "b3", "b4");
  private static final Duration SERVICE = Duration.ofMillis(60);
  private static final Duration DEADLINE = SERVICE.multipliedBy(2);

  private final Tickets tickets = new Tickets();

  @SupervisedEntity(passivateAfter = "1s")
  public static class Buyer {
    @Inject
    ChildContext self;

    @Inject
    Entities<Wallet> wallets;

    @Inject
    Entities<Stock> stocks;

    @Keep
    int lastItem;

    /** Only an odd order has changed nothing when the stock refuses it. */
    public int place(int order) {
      boolean debitsFirst = order % 2 == 0;
      if (debitsFirst) {
        wallets.get(self.id()).debit(order);
      }
      lastItem = stocks.child("s0").within(DEADLINE).call(Stock::take);
      if (!debitsFirst) {
        wallets.get(self.id()).debit(order);
      }
      return lastItem;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Wallet {
    @Keep
    List<Integer> debits = new ArrayList<>();

    public void debit(int order) {
      debits.add(order);
    }

    @ReadOnly
    public List<Integer> debits() {
      return debits;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Stock {
    @Keep
    int taken;

    public int take() {
      LockSupport.parkNanos(SERVICE.toNanos());
      return ++taken;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Buyer.class, Wallet.class, Stock.class);
  }

  @Override
  public void operate(Client client) {
    client.ask("orders from stock/s0", this::orderAtOnce);
  }

  private List<String> orderAtOnce(Bank bank) throws InterruptedException, ExecutionException {
    return tickets.sendAtOnce(
        BUYERS.size(),
        (place, order) -> bank.entities(Buyer.class)
            .child(BUYERS.get(place))
            .callAsync(buyer -> buyer.place(order)));
  }

  @Override
  public void audit(Audit audit) {
    List<Integer> debits = BUYERS.stream()
        .flatMap(id -> audit.bank().entities(Wallet.class).get(id).debits().stream())
        .toList();
    tickets.assertEffects("stock/s0", debits, audit);
  }

  @Override
  public Set<String> warnings() {
    return Tickets.WARNINGS;
  }
}
