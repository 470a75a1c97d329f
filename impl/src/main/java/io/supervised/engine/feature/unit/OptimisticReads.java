package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.UnitOfWork;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.CostlyLookups.Lookups;
import io.supervised.engine.feature.unit.CostlyLookups.Turn;
import io.supervised.engine.feature.unit.Footprint.Kind;
import io.supervised.engine.feature.unit.Footprint.Note;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers the lookups of one unit without locks, and checks the answers when its method has ended. After failed checks,
 * it leaves the lookups of later attempts to locks, so that the unit finishes. A method that is too slow for a second
 * attempt locks in the first one of its {@linkplain CostlyLookups next units}. Used by one thread at a time.
 */
final class OptimisticReads {

  /** One change of a popular entity fails all its readers once, and must not make them take turns. */
  private static final int FAILURES_BEFORE_LOCKS = 2;

  // These are shares of the unit's time.

  /** After this, the unit lacks the time for another failed check. */
  private static final double LATE = 0.25;

  /** Two attempts of this length leave little time to wait for a lock. */
  private static final double COSTLY = 0.4;

  /** A unit that has not got its first lock by then takes its chance without it, while that still fits. */
  private static final double PATIENCE = 0.1;

  private final NodeUnits node;

  /** The share of its time that the unit has used. */
  private final DoubleSupplier used;

  /** The entities that have failed a check, and that the unit locks later anyway. */
  private final Set<String> contested = new HashSet<>();

  /** The entities that the method itself has looked up, unlike its participants. */
  private final Set<String> own = new HashSet<>();

  private final Set<Turn> turns = new HashSet<>();
  private boolean beginsUnit;
  private @Nullable Method method;
  private double usedBeforeAttempt;
  private boolean mayLockFirst;
  private int failures;
  private boolean locksAll;

  /** For the method that begins a unit. */
  OptimisticReads(NodeUnits node, DoubleSupplier used) {
    this.node = node;
    this.used = used;
    this.beginsUnit = true;
  }

  /** For a participant. */
  OptimisticReads(NodeUnits node, JoinedCall call) {
    this(node, () -> 0);
    this.beginsUnit = false;
    this.locksAll = call.locksLookups();
  }

  void methodBegins(Method running) {
    method = running;
    usedBeforeAttempt = used.getAsDouble();
    mayLockFirst = beginsUnit && usedBeforeAttempt < PATIENCE;
  }

  void methodEnded(boolean returned) {
    mayLockFirst = false;
    for (Turn turn : turns) {
      node.costlyLookups().release(turn, returned && usedByAttempt() < LATE);
    }
    turns.clear();
  }

  private double usedByAttempt() {
    return used.getAsDouble() - usedBeforeAttempt;
  }

  boolean locksInParticipants() {
    return locksAll || (hasCostlyLookups() && locksFirst("", String.valueOf(method)));
  }

  private boolean hasCostlyLookups() {
    return mayLockFirst && (!turns.isEmpty() || !node.costlyLookups().isEmpty());
  }

  private boolean locksFirst(String prefix, String subject) {
    Turn turn = new Turn(new Lookups(requireNonNull(method), prefix), subject);
    return turns.contains(turn) || (node.costlyLookups().take(turn) && turns.add(turn));
  }

  private static String prefixOf(String entity) {
    return entity.substring(0, entity.lastIndexOf('/') + 1);
  }

  /**
   * Empty if the lookup must lock its entity. A lock would construct an absent entity, so it is taken only if another
   * unit is creating that entity, or if this one runs once and could not survive a failed check.
   */
  Optional<Observation> read(
      UnitScope unit, String entity, boolean withState, Predicate<String> isItsBean) {
    List<String> held = unit.entities();
    if (held.contains(entity)
        || node.records().isCaller(entity)
        || (unit.runsOnce() && held.size() < UnitOfWork.MAX_ENTITIES)) {
      return Optional.empty();
    }
    own.add(entity);
    boolean locks = !unit.runsOnce()
        && (locksAll
            || contested.contains(entity)
            || (hasCostlyLookups() && locksFirst(prefixOf(entity), entity)));
    Optional<Observation> answer = observe(unit, entity, withState, isItsBean)
        .filter(seen -> !isChangedBy(unit, seen))
        .filter(seen -> !locks || (seen.found().isEmpty() && seen.changer().isEmpty()));
    answer.ifPresent(seen -> unit.footprint()
        .observed(
            new Note(withState ? Kind.SAW_STATE : Kind.SAW_EXISTENCE, entity, stampOf(seen))));
    return answer;
  }

  private Optional<Observation> observe(
      UnitScope unit, String entity, boolean withState, Predicate<String> isItsBean) {
    try {
      return node.records().observe(entity, withState, unit.timeLeft(), isItsBean);
    } catch (RuntimeException unanswered) {
      throw unit.failed(unanswered);
    }
  }

  private static boolean isChangedBy(UnitScope unit, Observation seen) {
    return seen.changer().equals(unit.id().label());
  }

  private static String stampOf(Observation seen) {
    return seen.value() + " " + seen.version();
  }

  /** Throws a conflict unless all answers held at one moment, at which the unit had all its locks. Blocks. */
  void check(UnitScope unit) {
    for (Note answer : unit.footprint().observations()) {
      String entity = answer.subject();
      boolean held = unit.entities().contains(entity);
      // A lock keeps the value from changing, but its activation has a new version.
      boolean holds = observe(unit, entity, answer.kind() == Kind.SAW_STATE, any -> true)
          .filter(now -> (held || isChangedBy(unit, now))
              ? answer.key().startsWith(now.value() + " ")
              : now.changer().isEmpty() && answer.key().equals(stampOf(now)))
          .isPresent();
      if (!holds) {
        boolean remedied =
            held && contested.add(entity) && contested.size() <= FAILURES_BEFORE_LOCKS;
        locksAll |= (!remedied && ++failures >= FAILURES_BEFORE_LOCKS) || used.getAsDouble() > LATE;
        if (method != null && usedByAttempt() > COSTLY) {
          node.costlyLookups()
              .remember(new Lookups(method, own.contains(entity) ? prefixOf(entity) : ""));
        }
        throw UnitConflictException.interrupted(
            "entity '" + entity + "' has changed since the unit looked it up");
      }
    }
  }

  NodeUnits node() {
    return node;
  }
}
