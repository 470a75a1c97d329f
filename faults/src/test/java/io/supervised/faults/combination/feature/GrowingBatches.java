package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A unit repeats its keyed calls with a further entity, before or after the others. Each entity is charged once. */
public final class GrowingBatches implements Feature {
  private static final List<String> IDS = List.of("s0", "s1", "s2");

  private final Set<String> charged = ConcurrentHashMap.newKeySet();

  @SupervisedEntity(passivateAfter = "1s")
  public static class Subscriber {
    @Keep
    List<String> charges = new ArrayList<>();

    public void charge(@IdempotencyKey String key) {
      charges.add(key);
    }

    @ReadOnly
    public List<String> charges() {
      return charges;
    }
  }

  @ApplicationScoped
  public static class Billing {
    @Inject
    Entities<Subscriber> subscribers;

    @UnitOfWork
    public int charge(String key, List<String> ids) {
      ids.forEach(id -> subscribers.get(id).charge(key));
      return ids.size();
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Subscriber.class, Billing.class);
  }

  @Override
  public void operate(Client client) {
    List<String> shuffled = new ArrayList<>(IDS);
    Collections.shuffle(shuffled, client.random());
    for (List<String> ids : List.of(List.copyOf(shuffled.subList(1, IDS.size())), IDS)) {
      client.ask("charges " + ids, bank -> bank.bean(Billing.class).charge(client.key(), ids));
    }
    charged.add(client.key());
  }

  @Override
  public void audit(Audit audit) {
    for (String id : IDS) {
      List<String> charges = audit.bank().entities(Subscriber.class).get(id).charges();
      assertThat(charges).as("the charges of subscriber/" + id).doesNotHaveDuplicates();
      if (!audit.restored()) {
        assertThat(charges).as("the charges of subscriber/" + id).hasSameElementsAs(charged);
      }
    }
  }
}
