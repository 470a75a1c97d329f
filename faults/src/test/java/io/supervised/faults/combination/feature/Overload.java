package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Child;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Bursts of calls exceed what a desk can serve within their deadline. A refused call has not run, the others keep their
 * order, and no other feature suffers.
 */
public final class Overload implements Feature {
  private static final int BURST = 10;
  private static final Duration SERVICE = Duration.ofMillis(40);
  private static final Duration DEADLINE = SERVICE.multipliedBy(BURST / 2);

  private final Tickets tickets = new Tickets();

  @SupervisedEntity(passivateAfter = "1s")
  public static class Desk {
    @Keep
    List<Integer> served = new ArrayList<>();

    public boolean serve(int ticket) {
      LockSupport.parkNanos(SERVICE.toNanos());
      return served.add(ticket);
    }

    @ReadOnly
    public List<Integer> served() {
      return served;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Desk.class);
  }

  @Override
  public void operate(Client client) {
    client.ask("floods desk/d0", this::flood);
  }

  private List<String> flood(Bank bank) throws InterruptedException, ExecutionException {
    Child<Desk> desk = bank.entities(Desk.class).child("d0").within(DEADLINE);
    return tickets.sendAtOnce(BURST, (place, ticket) -> desk.callAsync(each -> each.serve(ticket)));
  }

  @Override
  public void audit(Audit audit) {
    List<Integer> served = audit.bank().entities(Desk.class).get("d0").served();
    assertThat(served.stream()
            .collect(Collectors.groupingBy(ticket -> ticket / BURST))
            .values())
        .as("the bursts at desk/d0")
        .allSatisfy(burst -> assertThat(burst).isSorted());
    tickets.assertEffects("desk/d0", served, audit);
  }

  @Override
  public Set<String> warnings() {
    return Tickets.WARNINGS;
  }
}
