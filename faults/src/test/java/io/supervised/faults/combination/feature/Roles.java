package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Only a manager reaches a safe, and each call and reliable message has the user who made it. */
public final class Roles implements Feature {

  private static final List<String> SAFES = List.of("s0", "s1", "s2");

  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  public record Countersign(String user) {}

  /** The users of the calls, and those of the messages. */
  public record Register(List<String> signed, List<String> countersigned) {}

  @SupervisedEntity(passivateAfter = "1s")
  @RolesAllowed(Bank.MANAGER)
  @DeliveryPolicy(maxAttempts = 100_000, backoff = "20ms", maxBackoff = "500ms")
  public static class Safe {

    @Inject
    ChildContext self;

    @Inject
    CallerIdentity caller;

    @Inject
    Bank bank;

    @Keep
    List<String> signed = new ArrayList<>();

    @Keep
    List<String> countersigned = new ArrayList<>();

    public boolean sign(@IdempotencyKey String user, String other) {
      self.sendReliably(bank.entities(Safe.class).child(other), new Countersign(user));
      return signed.add(checked(user));
    }

    @Receive
    public void on(Countersign request) {
      countersigned.add(checked(request.user()));
    }

    @ReadOnly
    public Register register() {
      return new Register(signed, countersigned);
    }

    private String checked(String user) {
      String actual = caller.name().orElse("nobody");
      if (!actual.equals(user) || !caller.isInRole(Bank.MANAGER)) {
        bank.witness().violated(self.name() + " has run the request of " + user + " as " + actual);
      }
      return user;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Safe.class);
  }

  @Override
  public void operate(Client client) {
    String user = client.key();
    String id = client.pick(SAFES);
    String other = client.pick(SAFES);
    client.ask(
        "signs safe/" + id,
        bank -> bank.bean(CallerIdentity.class)
            .callAs(
                user,
                Set.of(Bank.MANAGER),
                () -> bank.entities(Safe.class).get(id).sign(user, other)));
    acknowledged.add(user);

    // The stored result of the manager's key must not answer the clerk.
    Consumer<Entities<Safe>> forbidden = client.pick(List.of(
        safes -> safes.get(id).sign(user, other),
        safes -> safes.get(id).register(),
        safes -> safes.read(id, Register.class),
        safes -> safes.delete(id)));
    boolean denied = client.ask("tries safe/" + id + " as a clerk", bank -> {
      try {
        bank.bean(CallerIdentity.class)
            .runAs(user, Set.of("clerk"), () -> forbidden.accept(bank.entities(Safe.class)));
        return false;
      } catch (CallDeniedException _) {
        return true;
      }
    });
    assertThat(denied).as("whether safe/%s has denied the clerk %s", id, user).isTrue();
  }

  @Override
  public void audit(Audit audit) {
    Entities<Safe> safes = audit.bank().entities(Safe.class);
    List<Register> registers = audit
        .bank()
        .bean(CallerIdentity.class)
        .callAs(
            "auditor",
            Set.of(Bank.MANAGER),
            () -> SAFES.stream().map(id -> safes.get(id).register()).toList());
    List<String> signed =
        registers.stream().flatMap(each -> each.signed().stream()).toList();
    assertThat(signed).as("the signatures").doesNotHaveDuplicates();
    assertThat(registers.stream().flatMap(each -> each.countersigned().stream()))
        .as("the countersignatures")
        .containsExactlyInAnyOrderElementsOf(signed);
    if (!audit.restored()) {
      assertThat(signed).as("the signatures").containsAll(acknowledged);
    }
  }
}
