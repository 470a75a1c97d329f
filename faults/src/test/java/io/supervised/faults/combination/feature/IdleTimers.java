package io.supervised.faults.combination.feature;

import static io.supervised.faults.combination.run.Timing.patiently;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The timer of an entity keeps running without any call, although the entity is passivated between its runs. */
public final class IdleTimers implements Feature {

  @SupervisedEntity(passivateAfter = "1s")
  public static class Alarm {

    @Inject
    ChildContext self;

    @Inject
    Bank bank;

    @Keep
    boolean set;

    public boolean set() {
      set = true;
      return set;
    }

    @Every("4s")
    void ring() {
      Bell.of(bank).rings.merge(self.id(), 1, Integer::sum);
    }
  }

  private static final class Bell {
    final Map<String, Integer> rings = new ConcurrentHashMap<>();

    static Bell of(Bank bank) {
      return bank.external(Bell.class, Bell::new);
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Alarm.class);
  }

  @Override
  public void operate(Client client) {
    String id = "t" + client.random().nextInt(30);
    client.ask("sets alarm/" + id, bank -> bank.entities(Alarm.class).get(id).set());
  }

  /** Deletes the alarms afterwards, because the cluster would never come to rest. */
  @Override
  public void awaitRest(Audit audit) {
    Entities<Alarm> alarms = audit.bank().entities(Alarm.class);
    List<String> ids = alarms.ids().toList();
    Map<String, Integer> rings = Bell.of(audit.bank()).rings;
    Map<String, Integer> before = Map.copyOf(rings);
    // The first run may precede the passivation.
    ids.forEach(id -> patiently("two runs of alarm/" + id)
        .until(() -> rings.getOrDefault(id, 0) >= before.getOrDefault(id, 0) + 2));
    if (!ids.isEmpty()) {
      patiently("the passivation of an alarm")
          .until(() -> audit
              .cluster()
              .servers()
              .getFirst()
              .supervisor()
              .isPassivated("alarm/" + ids.getFirst()));
    }
    ids.forEach(alarms::delete);
  }
}
