package io.supervised.engine.feature.unit;

import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.Footprint.Kind;
import io.supervised.engine.feature.unit.Footprint.Note;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Answers the lookups of one unit without locks, and checks the answers when its method has ended. After failed checks,
 * it leaves the lookups of later attempts to locks, so that the unit finishes. Used by one thread at a time.
 */
final class OptimisticReads {

  /** One change of a popular entity fails all its readers once, and must not make them take turns. */
  private static final int FAILURES_BEFORE_LOCKS = 2;

  private final NodeUnits node;

  /** Whether the unit lacks the time for another failed check. */
  private final BooleanSupplier isLate;

  /** The entities that have failed a check, and that the unit locks later anyway. */
  private final Set<String> contested = new HashSet<>();

  private int failures;
  private boolean locksAll;

  /** For the method that begins a unit. */
  OptimisticReads(NodeUnits node, BooleanSupplier isLate) {
    this.node = node;
    this.isLate = isLate;
  }

  /** For a participant. */
  OptimisticReads(NodeUnits node, JoinedCall call) {
    this(node, () -> false);
    this.locksAll = call.locksLookups();
  }

  boolean locksAll() {
    return locksAll;
  }

  /**
   * Empty if the lookup must lock its entity. A lock would construct an absent entity, so it is taken only if another
   * unit is creating that entity.
   */
  Optional<Observation> read(
      UnitScope unit, String entity, boolean withState, Predicate<String> isItsBean) {
    if (unit.entities().contains(entity) || node.records().isCaller(entity)) {
      return Optional.empty();
    }
    boolean locks = locksAll || contested.contains(entity);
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
        locksAll |= (!remedied && ++failures >= FAILURES_BEFORE_LOCKS) || isLate.getAsBoolean();
        throw UnitConflictException.interrupted(
            "entity '" + entity + "' has changed since the unit looked it up");
      }
    }
  }
}
