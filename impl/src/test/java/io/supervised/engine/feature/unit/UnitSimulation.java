package io.supervised.engine.feature.unit;

import io.supervised.DuplicateValueException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.UnitAbortedException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.feature.unit.UnitHistory.Invariant;
import io.supervised.engine.feature.unit.UnitHistory.Operation;
import io.supervised.engine.feature.unit.UnitHistory.Step;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * One seeded schedule of units of work and ordinary calls, first with faults and then without. The activations,
 * mailboxes, commits, units and checks of unique values are those of the engine; only the time, the network, the
 * replicas, the registrars and the way of the deadlock probes are simulated.
 */
final class UnitSimulation {

  /** A safeguard that the surroundings of the engine defeat. */
  enum Mutant {
    NONE,
    /** A fence is acknowledged without a write. */
    NO_FENCE,
    /** Only the first fence of an activation is written. */
    EARLIER_FENCE,
    /** The requests that end a unit wait in the mailbox, as calls and messages do. */
    ORDINARY_ROUTE,
    /** The query alone protects a unique value. */
    NO_CLAIM,
    /** A rival drops a claim after a while, whatever its owner answers. */
    EXPIRING_CLAIM,
    /** The check of a lookup overlooks the change in a participant's intent. */
    UNSEEN_INTENT,
    /** It overlooks the change of a coordinator, which writes no intent. */
    UNSEEN_COORDINATOR,
    /** A unit that runs once sends no probe. */
    NO_PROBE,
    /** It does not wait, as in a cluster of the previous format level. */
    NO_WAITING
  }

  private static final int ENTITIES = 3;
  private static final int FAULTY_STEPS = 24;
  private static final int MAX_CALM_SECONDS = 120;

  final VirtualTime time;
  final Mutant mutant;
  final UnitHistory history = new UnitHistory();
  final List<SimulatedEntity> entities;

  /** Those that the registrars have granted. */
  final Set<Claim> claims = new LinkedHashSet<>();

  /** The calls whose callers wait. */
  final Set<SimulatedNode.Call> calls = new LinkedHashSet<>();

  private final Random random;
  private final SimulatedNode client;

  /** Refused duplicates and waits for claims leave fewer commits, so only some schedules have them. */
  private final boolean assignsValues;

  private final boolean looksUp;

  /** Whether half of the units run once. */
  private final boolean mixesModes;

  private Duration calmDeadline = Duration.ofSeconds(60);
  private boolean faulty = true;
  private boolean rested;
  private int callers;

  UnitSimulation(long seed, Mutant mutant) {
    this.time = new VirtualTime(seed);
    this.random = time.random;
    this.mutant = mutant;
    this.assignsValues = random.nextBoolean();
    this.looksUp = seed % 3 == 2;
    this.mixesModes =
        seed % 2 == 1 && Set.of(Mutant.NONE, Mutant.NO_PROBE, Mutant.NO_WAITING).contains(mutant);
    this.entities = IntStream.range(0, ENTITIES)
        .mapToObj(id -> new SimulatedEntity(Journal.PREFIX + id, this))
        .toList();
    this.client = new SimulatedNode(this, null);
  }

  UnitHistory run() {
    time.run(() -> {
      entities.forEach(SimulatedEntity::start);
      for (int step = 0; step < FAULTY_STEPS; step++) {
        takeFaultyStep();
        time.pause(random.nextInt(random.nextBoolean() ? 100 : 2_000));
      }
      faulty = false;
      entities.forEach(SimulatedEntity::killReplaced);
      rested = awaitRest();
      if (rested) {
        IntStream.range(0, mixesModes ? 5 : 3).forEach(any -> submit());
      }
      end();
    });
    return history;
  }

  /**
   * Runs units without faults and without a pause, for longer than their deadline. All call the entities in the same
   * order, so each must commit. One caller has one mode, and its rivals have the other.
   */
  UnitHistory runSaturated(boolean rivalsRunOnce) {
    faulty = false;
    calmDeadline = Duration.ofSeconds(15);
    List<Step> steps = entities.stream()
        .map(entity -> new Step(entity.name, true, null, List.of()))
        .toList();
    time.run(() -> {
      entities.forEach(SimulatedEntity::start);
      Instant end = time.instant().plus(calmDeadline).plusSeconds(5);
      for (int caller = 0; caller < 4; caller++) {
        boolean once = (caller > 0) == rivalsRunOnce;
        callers++;
        time.after(caller, () -> {
          while (time.instant().isBefore(end)) {
            Operation operation = history.add(steps, random.nextBoolean(), once);
            var _ = isRefused(operation, callOf(operation, random.nextBoolean(), null));
          }
          callers--;
        });
      }
      end();
    });
    return history;
  }

  private void end() {
    if (awaitRest()) {
      history.checkEnd();
    }
    client.alive = false;
    entities.forEach(SimulatedEntity::killAll);
  }

  /** Whether a unit may still reach the short deadline that it got during the faults. */
  boolean hasAftereffects() {
    return !rested;
  }

  int level() {
    return mutant == Mutant.NO_WAITING ? JoinedCall.WAITING_LEVEL - 1 : FormatGate.CURRENT;
  }

  private void takeFaultyStep() {
    SimulatedEntity entity = time.pick(entities);
    switch (random.nextInt(12)) {
      case 0 -> entity.start();
      case 1 -> {
        entity.start();
        entity.killReplaced();
      }
      case 2, 3, 4 -> entity.killReplaced();
      case 5 -> entity.restart();
      default -> IntStream.range(0, assignsValues || looksUp ? 2 : 1).forEach(rival -> submit());
    }
  }

  /** Meanwhile asks the owners of all claims, as the periodic search for duplicates does. False after a violation. */
  private boolean awaitRest() {
    for (int second = 0; history.violation().isEmpty(); second++) {
      if (callers == 0
          && claims.isEmpty()
          && entities.stream().allMatch(SimulatedEntity::isAtRest)) {
        return true;
      }
      history.check(
          Invariant.PROGRESS,
          second < MAX_CALM_SECONDS,
          () -> "no rest, with " + callers + " callers and the claims " + claims);
      for (Claim claim : claims) {
        var _ = client.claims.releaseIfEnded(claim);
      }
      time.pause(1_000);
    }
    return false;
  }

  SimulatedEntity entity(String name) {
    return entities.get(Integer.parseInt(name.substring(Journal.PREFIX.length())));
  }

  /** True once in this many times, until the faults end. */
  boolean fails(int odds) {
    return faulty && random.nextInt(odds) == 0;
  }

  /** The milliseconds that a message or a write takes. A few stay behind for long. */
  long latency() {
    return 1L + random.nextInt(fails(25) ? 2_500 : 60);
  }

  /** The deadline of an operation. */
  Duration deadline() {
    return faulty ? Duration.ofSeconds(4) : calmDeadline;
  }

  /** The time after which a node gives a reply up, as if it had learned that the receiver has left. */
  Duration patience() {
    return Duration.ofMillis(faulty ? 1_500 : 30_000);
  }

  /** An operation on one entity always appends, because only a lease keeps a replaced activation from reading. */
  private Operation newOperation() {
    List<SimulatedEntity> path = new ArrayList<>(entities);
    Collections.shuffle(path, random);
    int length = 1 + random.nextInt(assignsValues && random.nextBoolean() ? 1 : ENTITIES);
    List<Step> steps = new ArrayList<>();
    int taker = random.nextInt(length);
    for (int at = 0; at < length; at++) {
      // The operations of about the same time compete for one value.
      String value = at == taker ? "value " + time.instant().getEpochSecond() / 3 : null;
      steps.add(new Step(
          path.get(at).name,
          length == 1 || random.nextInt(4) != 0,
          assignsValues ? value : null,
          path.stream()
              .skip(at + 1L)
              .filter(any -> looksUp && random.nextBoolean())
              .map(later -> later.name)
              .toList()));
    }
    return history.add(
        steps, random.nextBoolean(), mixesModes && length > 1 && random.nextBoolean());
  }

  private void submit() {
    Operation operation = newOperation();
    int kind = random.nextInt(3);
    // The second call with a key may run the method again.
    CallIdentity key = kind == 0 && !operation.once()
        ? new CallIdentity.Keyed(new UUID(0, operation.number()), 0)
        : null;
    Callable<Object> call = callOf(operation, kind == 1, key);
    int times = key == null ? 1 : 2;
    AtomicInteger unrefused = new AtomicInteger(times);
    for (int repetition = 0; repetition < times; repetition++) {
      callers++;
      time.after(repetition * random.nextLong(3_000), () -> {
        if (isRefused(operation, call) && unrefused.decrementAndGet() == 0) {
          history.refused(operation);
        }
        callers--;
      });
    }
  }

  private Callable<Object> callOf(Operation operation, boolean inBean, CallIdentity key) {
    Method method =
        operation.steps().size() == 1 && operation.steps().get(0).lookups().isEmpty()
            ? Journal.RUN_ALONE
            : operation.once() ? Journal.COORDINATE_ONCE : Journal.COORDINATE;
    return inBean
        ? () -> runInBean(operation)
        : () -> client.call(operation.coordinator(), key, method, operation.number());
  }

  private Object runInBean(Operation operation) throws Exception {
    ArgumentImages none = ArgumentImages.none(Journal.COORDINATE);
    return new BeanUnit(client.units, Journal.class, Journal.COORDINATE)
        .run(!operation.once(), none, () -> {
          Journal.complete(history.begin(operation.number(), client), 0, client, history);
          return null;
        });
  }

  private boolean isRefused(Operation operation, Callable<Object> call) {
    boolean mayFail = faulty;
    try {
      call.call();
      history.succeeded(operation);
      return false;
    } catch (DuplicateValueException taken) {
      return true;
    } catch (UnitAbortedException aborted) {
      history.check(
          Invariant.PROGRESS,
          operation.once() && (mayFail || history.hasDeadlocked(operation)),
          () -> "operation " + operation.number() + " has failed with " + aborted);
      return true;
    } catch (NotExecutedException | OutcomeUnknownException failed) {
      history.check(
          Invariant.PROGRESS,
          mayFail,
          () -> "operation " + operation.number() + " has failed with " + failed);
      return failed instanceof NotExecutedException;
    } catch (Exception undocumented) {
      throw new AssertionError(undocumented);
    }
  }
}
