package io.supervised.engine.feature.unit;

import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.Journal.Content;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Records what the callers, methods and replicas of a simulation have seen, and checks the invariants of units. */
final class UnitHistory {

  /** The invariants U1 to U7 of docs/internals/design/entities.md, that of unique values, and that of units which run once. */
  enum Invariant {
    ATOMIC,
    NO_EARLY_ABORT,
    LOCK_KEPT,
    SERIALIZABLE,
    ONLY_COMMITS_VISIBLE,
    TRUE_OUTCOME,
    PROGRESS,
    UNIQUE,
    RUNS_ONCE
  }

  record Violation(Invariant invariant, String fact) {}

  /** The work at one entity, which also assigns the unique value if it appends, and looks other entities up. */
  record Step(String entity, boolean appends, String value, List<String> lookups) {}

  /**
   * A unit or an ordinary call, which its first entity decides.
   *
   * @param nested whether each participant calls the next one
   * @param once whether it is a unit that must not be repeated
   */
  record Operation(int number, List<Step> steps, boolean nested, boolean once) {
    String coordinator() {
      return steps.get(0).entity();
    }

    List<String> changed() {
      return steps.stream().filter(Step::appends).map(Step::entity).toList();
    }
  }

  /** One run of an operation's method. */
  static final class Attempt {
    final int number;
    final Operation operation;
    final Map<String, List<Integer>> seen = new HashMap<>();
    final List<Map.Entry<String, List<Integer>>> lookedUp = new ArrayList<>();
    SimulatedNode coordinatedOn;
    private boolean committed;
    private boolean aborted;

    private Attempt(int number, Operation operation) {
      this.number = number;
      this.operation = operation;
    }

    @Override
    public String toString() {
      return "attempt " + number + " of operation " + operation.number();
    }
  }

  /** An acknowledged record; {@code next} replaces the content if the holder commits. */
  private record Visible(Content content, Attempt holder, Content next) {
    String value() {
      return (holder != null && holder.committed ? next : content).value();
    }
  }

  private static final Visible ABSENT = new Visible(new Content(List.of(), null), null, null);

  private final List<Operation> operations = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<String, Attempt> byLabel = new HashMap<>();
  private final Map<String, Visible> entities = new TreeMap<>();
  private final List<Operation> succeeded = new ArrayList<>();
  private final Map<Operation, List<Operation>> succeededBefore = new HashMap<>();
  private final List<Operation> refused = new ArrayList<>();

  /** By the moment at which they held all their entities, which lies within the time of their operations. */
  private final List<Attempt> serialOrder = new ArrayList<>();

  private final Set<Operation> deadlocked = new HashSet<>();

  private Violation first;

  /** The first one. A check does not throw, because the engine would take that for a failure of the application. */
  Optional<Violation> violation() {
    return Optional.ofNullable(first);
  }

  void check(Invariant invariant, boolean holds, Supplier<String> fact) {
    if (!holds && first == null) {
      first = new Violation(invariant, fact.get() + ": " + this);
    }
  }

  Operation add(List<Step> steps, boolean nested, boolean once) {
    Operation operation = new Operation(operations.size(), steps, nested, once);
    succeededBefore.put(operation, List.copyOf(succeeded));
    operations.add(operation);
    return operation;
  }

  Attempt begin(int operation, SimulatedNode node) {
    Attempt attempt = new Attempt(attempts.size(), operations.get(operation));
    attempt.coordinatedOn = node;
    check(
        Invariant.RUNS_ONCE,
        !attempt.operation.once()
            || attempts.stream().noneMatch(each -> each.operation.equals(attempt.operation)),
        () -> "operation " + operation + " runs again");
    attempts.add(attempt);
    Optional.ofNullable(UnitScope.current())
        .ifPresent(unit -> byLabel.put(unit.id().label(), attempt));
    return attempt;
  }

  Attempt attempt(int number) {
    return attempts.get(number);
  }

  void holdsAllEntities(Attempt attempt) {
    serialOrder.add(attempt);
  }

  Content contentOf(String entity) {
    return entities.getOrDefault(entity, ABSENT).content();
  }

  /** Such a call can pass the state on at once, so it must not begin while a decision of its node is being written. */
  void seenByOrdinaryCall(List<Integer> items, SimulatedNode node) {
    items.stream()
        .map(this::attempt)
        .forEach(item -> check(
            Invariant.ONLY_COMMITS_VISIBLE,
            item.committed || item.coordinatedOn != node || node.hasFailedWrite,
            () -> "a call sees the undecided " + item));
  }

  void acknowledged(
      String entity, Snapshot record, Predicate<UnitId> mayBeDecided, UnitFacts.Intent before) {
    UnitFacts facts = Ledger.unitsOf(record);
    Content content = Content.of(record);
    facts.decisions().forEach(decision -> byLabel.get(decision.id().label()).committed = true);
    for (Attempt item : content.items().stream().map(this::attempt).toList()) {
      item.committed |= item.operation.coordinator().equals(entity);
      check(
          Invariant.ONLY_COMMITS_VISIBLE,
          item.committed,
          () -> entity + " shows the uncommitted " + item);
    }
    UnitFacts.Intent intent = facts.intent();
    Attempt holder = intent == null ? null : byLabel.get(intent.id().label());
    Attempt former = entities.getOrDefault(entity, ABSENT).holder();
    entities.put(
        entity,
        new Visible(
            content,
            holder,
            holder == null || intent.next().isNone() ? content : Content.of(intent.next())));
    if (former != null && former != holder && !former.committed) {
      former.aborted = true;
      check(
          Invariant.NO_EARLY_ABORT,
          !mayBeDecided.test(before.id()),
          () -> entity + " aborts " + former + ", which can commit");
    }
    List<String> values =
        entities.values().stream().map(Visible::value).filter(Objects::nonNull).toList();
    check(
        Invariant.UNIQUE,
        Set.copyOf(values).size() == values.size(),
        () -> "the values are " + values);
  }

  void succeeded(Operation operation) {
    succeeded.add(operation);
    check(
        Invariant.TRUE_OUTCOME,
        commitsOf(operation) > 0,
        () -> "the successful operation " + operation.number() + " has not committed");
    for (String entity : operation.changed()) {
      check(
          Invariant.ONLY_COMMITS_VISIBLE,
          contentOf(entity).items().stream()
              .anyMatch(item -> attempt(item).operation.equals(operation)),
          () -> entity + " lacks the successful operation " + operation.number());
    }
  }

  /** The probe of a unit has returned. */
  void deadlocked(UnitId unit) {
    deadlocked.add(byLabel.get(unit.label()).operation);
  }

  boolean hasDeadlocked(Operation operation) {
    return deadlocked.contains(operation);
  }

  /** All its callers have learned that it has had no effect. */
  void refused(Operation operation) {
    refused.add(operation);
  }

  private long commitsOf(Operation operation) {
    return attempts.stream()
        .filter(attempt -> attempt.committed && attempt.operation.equals(operation))
        .count();
  }

  /** To be called when all units have ended. */
  void checkEnd() {
    for (Attempt attempt : attempts) {
      check(
          Invariant.LOCK_KEPT,
          !(attempt.committed && attempt.aborted),
          () -> attempt + " has committed after it lost a lock");
      for (String entity : attempt.operation.changed()) {
        int applied = Collections.frequency(contentOf(entity).items(), attempt.number);
        check(Invariant.ATOMIC, applied == (attempt.committed ? 1 : 0), () -> attempt + " is torn");
      }
    }
    operations.forEach(operation -> check(
        Invariant.TRUE_OUTCOME,
        commitsOf(operation) <= (refused.contains(operation) ? 0 : 1),
        () -> "operation " + operation.number() + " has committed after a refusal, or twice"));
    entities.keySet().forEach(this::checkSerialOrder);
    checkLookups();
  }

  /** A lookup has no lock that would fix its place, so this searches for any order that respects real time. */
  private void checkLookups() {
    List<Attempt> left =
        new ArrayList<>(attempts.stream().filter(each -> each.committed).toList());
    while (!left.isEmpty() && first == null) {
      List<Attempt> next = left.stream()
          .filter(
              each -> left.stream().noneMatch(other -> other != each && mustPrecede(other, each)))
          .toList();
      check(Invariant.SERIALIZABLE, left.removeAll(next), () -> "there is no order for " + left);
    }
  }

  private boolean mustPrecede(Attempt earlier, Attempt later) {
    return succeededBefore.get(later.operation).contains(earlier.operation)
        || readsOf(later).anyMatch(read -> read.getValue().contains(earlier.number))
        || readsOf(earlier)
            .anyMatch(read -> later.operation.changed().contains(read.getKey())
                && !read.getValue().contains(later.number));
  }

  private static Stream<Map.Entry<String, List<Integer>>> readsOf(Attempt attempt) {
    return Stream.concat(attempt.seen.entrySet().stream(), attempt.lookedUp.stream());
  }

  /** Running the committed attempts one by one must give each what it has seen. */
  private void checkSerialOrder(String entity) {
    List<Integer> items = new ArrayList<>();
    for (Attempt attempt : serialOrder) {
      List<Integer> seen = attempt.seen.get(entity);
      if (attempt.committed && seen != null) {
        check(
            Invariant.SERIALIZABLE,
            seen.equals(items),
            () -> attempt + " has seen " + seen + " instead of " + items);
        if (attempt.operation.changed().contains(entity)) {
          items.add(attempt.number);
        }
      }
    }
    check(
        Invariant.SERIALIZABLE,
        items.equals(contentOf(entity).items()),
        () -> entity + " should have " + items);
  }

  @Override
  public String toString() {
    return attempts.size() + " attempts, " + entities;
  }
}
