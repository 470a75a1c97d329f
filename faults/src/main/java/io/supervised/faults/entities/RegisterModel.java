package io.supervised.faults.entities;

import io.supervised.faults.entities.Operation.Kind;
import io.supervised.faults.entities.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The sequential specification of one entity that holds a list of unique values, for the operations of one history. */
final class RegisterModel {

  /** How long after the deadline of its call an entity may come into existence: the start of an entity has a deadline of its own. */
  private static final long LATE_CREATION_NANOS = Duration.ofSeconds(5).toNanos();

  /** Stands for the beginning of any list that no operation has returned, which keeps the unknown appends from multiplying the states. */
  private static final String UNSEEN = "?";

  private static final Set<Kind> CREATES_METHODS = Set.of(Kind.APPEND, Kind.KEYED, Kind.THROW);
  private static final Set<Kind> NEVER_CREATING =
      Set.of(Kind.READ_EXISTING, Kind.EXISTS, Kind.DELETE, Kind.EVENT);

  /**
   * How the entity is declared.
   *
   * @param explicitCreation whether its appending methods have {@code @Creates}
   * @param expiry its {@code expireAfter}, which is also its {@code keyRetention}
   * @param lateness how much later it may expire
   */
  record Rules(boolean explicitCreation, Optional<Duration> expiry, Duration lateness) {}

  /** The result of a keyed call, and the earliest time at which its retention has begun. */
  record Receipt(List<String> values, long since) {}

  /**
   * The state of the entity.
   *
   * @param keys the result of each idempotency key
   * @param since the earliest time of its last use or, if it does not exist, of the last moment at which that was certain
   * @param until the latest time of its last use
   */
  record State(
      boolean exists, List<String> values, Map<String, Receipt> keys, long since, long until) {

    static final State INITIAL = absent(Long.MIN_VALUE);

    static State absent(long since) {
      return new State(false, List.of(), Map.of(), since, 0);
    }

    State with(List<String> next) {
      return new State(true, next, keys, since, until);
    }
  }

  private final Rules rules;
  private final List<Operation> creatingCalls;
  private final Set<List<String>> seenPrefixes = new HashSet<>();

  RegisterModel(Rules rules, List<Operation> history) {
    this.rules = rules;
    this.creatingCalls = history.stream().filter(each -> creates(each.kind())).toList();
    history.stream().filter(Operation::isAnswered).map(Operation::values).forEach(seen -> {
      for (int length = 1; length <= seen.size(); length++) {
        seenPrefixes.add(seen.subList(0, length));
      }
    });
  }

  private boolean creates(Kind kind) {
    return rules.explicitCreation()
        ? CREATES_METHODS.contains(kind)
        : !NEVER_CREATING.contains(kind);
  }

  /** The latest time at which an operation can take effect. A call that begins by its deadline may commit a creation after it. */
  long latestEffect(Operation operation) {
    return operation.isAnswered()
        ? operation.end()
        : Math.max(operation.end(), operation.deadline())
            + (rules.explicitCreation() && creates(operation.kind()) ? LATE_CREATION_NANOS : 0);
  }

  /** The states that an operation can leave; none if its result is impossible in this state. */
  List<State> step(State state, Operation operation) {
    return byThen(state, operation)
        .flatMap(present -> apply(present, operation).stream())
        .distinct()
        .toList();
  }

  /** The states that the entity can have reached without an operation taking effect. */
  private Stream<State> byThen(State state, Operation next) {
    return afterExpiry(state, next)
        .flatMap(each -> Stream.concat(Stream.of(each), afterRetention(each, next).stream()))
        .flatMap(each -> Stream.concat(Stream.of(each), createdAhead(each, next).stream()));
  }

  private Stream<State> afterExpiry(State state, Operation next) {
    if (!state.exists() || rules.expiry().isEmpty()) {
      return Stream.of(state);
    }
    long expiry = rules.expiry().get().toNanos();
    boolean mayRemain =
        next.start() - state.until() <= expiry + rules.lateness().toNanos();
    boolean mayExpire = latestEffect(next) - state.since() >= expiry;
    return Stream.of(state, State.absent(state.since() + expiry))
        .filter(each -> each.exists() ? mayRemain : mayExpire);
  }

  /** An entity that stays in use outlives its older keys. */
  private Optional<State> afterRetention(State state, Operation next) {
    Receipt receipt = next.kind() == Kind.KEYED ? state.keys().get(next.value()) : null;
    if (receipt == null
        || rules.expiry().isEmpty()
        || latestEffect(next) - receipt.since() < rules.expiry().get().toNanos()) {
      return Optional.empty();
    }
    Map<String, Receipt> keys = new HashMap<>(state.keys());
    keys.remove(next.value());
    return Optional.of(new State(true, state.values(), keys, state.since(), state.until()));
  }

  /** Without {@code @Creates}, an entity is created before its first call runs, and also if that call then does not. */
  private Optional<State> createdAhead(State state, Operation next) {
    if (state.exists() || rules.explicitCreation() || creates(next.kind())) {
      return Optional.empty();
    }
    return creatingCalls.stream()
        .filter(call -> call.start() <= latestEffect(next) && latestCreation(call) >= state.since())
        .findFirst()
        .map(call -> used(State.INITIAL.with(List.of()), call.start(), latestEffect(next)));
  }

  private long latestCreation(Operation call) {
    return latestEffect(call) + (call.isAnswered() ? 0 : LATE_CREATION_NANOS);
  }

  private Optional<State> apply(State state, Operation operation) {
    Kind kind = operation.kind();
    if (!state.exists() && !creates(kind)) {
      String absence = kind == Kind.EXISTS || kind == Kind.DELETE ? "false" : Operation.ABSENT;
      return answers(operation, absence, State.absent(Math.max(state.since(), operation.start())));
    }
    List<String> before = state.values();
    State called = used(state.with(before), operation.start(), latestEffect(operation));
    return switch (kind) {
      case EXISTS -> answers(operation, "true", state);
      case DELETE -> answers(operation, "true", State.absent(operation.start()));
      case DELETE_ITSELF -> answers(operation, before, State.absent(operation.start()));
      case EVENT -> answers(operation, before, state);
      case READ, READ_EXISTING -> answers(operation, before, called);
      case THROW ->
        answers(operation, before, state.exists() || !rules.explicitCreation() ? called : state);
      case APPEND -> {
        List<String> after = append(before, operation.value());
        yield answers(operation, after, called.with(after));
      }
      case KEYED -> appendOnce(called, operation);
      case CAS -> {
        boolean matches =
            !before.isEmpty() && before.get(before.size() - 1).equals(operation.expected());
        yield answers(
            operation,
            String.valueOf(matches),
            matches ? called.with(List.of(operation.value())) : called);
      }
    };
  }

  private Optional<State> appendOnce(State state, Operation operation) {
    Receipt earlier = state.keys().get(operation.value());
    if (earlier != null) {
      return answers(operation, earlier.values(), state);
    }
    List<String> after = append(state.values(), operation.value());
    Map<String, Receipt> keys = new HashMap<>(state.keys());
    keys.put(
        operation.value(), new Receipt(after, rules.expiry().isEmpty() ? 0 : operation.start()));
    return answers(operation, after, new State(true, after, keys, state.since(), state.until()));
  }

  private List<String> append(List<String> values, String value) {
    List<String> longer = new ArrayList<>(values);
    longer.add(value);
    return seenPrefixes.contains(longer) ? longer : List.of(UNSEEN, value);
  }

  /** Without an expiry the times are left out, so that more states are equal. */
  private State used(State state, long from, long to) {
    return rules.expiry().isEmpty()
        ? new State(true, state.values(), state.keys(), 0, 0)
        : new State(
            true,
            state.values(),
            state.keys(),
            Math.max(state.since(), from),
            Math.max(state.until(), to));
  }

  private static Optional<State> answers(Operation operation, List<String> list, State next) {
    return answers(operation, String.join(",", list), next);
  }

  private static Optional<State> answers(Operation operation, String result, State next) {
    return operation.outcome() != Outcome.OK || operation.result().equals(result)
        ? Optional.of(next)
        : Optional.empty();
  }
}
