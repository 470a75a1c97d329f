package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.DeliveryPolicy;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** An entity keeps no more outcomes than its limit allows and runs no key twice, by whichever route they arrive. */
public final class KeyLimits implements Feature {
  private static final int MAX_KEY_BYTES = 64 << 10;
  private static final int RESULT_BYTES = 24 << 10;

  /** Each route has its own printer, so that none cleans up for another. */
  public enum Route {
    CALL,
    UNIT,
    UNIT_THAT_READS;

    Printer printer(Bank bank) {
      return bank.entities(Printer.class).get("p" + List.of(values()).indexOf(this));
    }
  }

  public record Printout(int number, String content) {}

  @SupervisedEntity(passivateAfter = "1s")
  @DeliveryPolicy(maxKeyBytes = MAX_KEY_BYTES)
  public static class Printer {
    @Keep
    List<String> keys = new ArrayList<>();

    public Printout print(@IdempotencyKey String key) {
      keys.add(key);
      return new Printout(keys.size(), ".".repeat(RESULT_BYTES));
    }

    @ReadOnly
    public List<String> keys() {
      return keys;
    }
  }

  @ApplicationScoped
  public static class Clerk {
    @Inject
    Bank bank;

    @UnitOfWork
    public Printout print(Route route, String key) {
      if (route == Route.UNIT_THAT_READS) {
        route.printer(bank).keys();
      }
      return route.printer(bank).print(key);
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Printer.class, Clerk.class);
  }

  @Override
  public void operate(Client client) {
    Route route = client.pick(List.of(Route.values()));
    client.ask("prints by " + route, bank -> print(bank, route, client.key()));
  }

  private static int print(Bank bank, Route route, String key) {
    return (route == Route.CALL
            ? route.printer(bank).print(key)
            : bank.bean(Clerk.class).print(route, key))
        .number();
  }

  @Override
  public void audit(Audit audit) {
    for (Route route : Route.values()) {
      List<String> keys = route.printer(audit.bank()).keys();
      if (keys.size() * RESULT_BYTES > 3 * MAX_KEY_BYTES) {
        assertThat(print(audit.bank(), route, keys.get(keys.size() - 1)))
            .as("the result for the newest key by " + route)
            .isEqualTo(keys.size());
        assertThatThrownBy(() -> print(audit.bank(), route, keys.get(0)))
            .as("the result for the oldest of %d keys by %s", keys.size(), route)
            .hasMessageContaining("SUPV03509");
      }
    }
  }

  @Override
  public boolean toleratesRewind() {
    return true;
  }

  @Override
  public Set<String> warnings() {
    return Set.of("SUPV03520"); // outcomes were evicted
  }
}
