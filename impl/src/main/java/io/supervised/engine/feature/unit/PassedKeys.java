package io.supervised.engine.feature.unit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.IdempotencyConflictException;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.feature.unit.Footprint.Kind;
import io.supervised.engine.feature.unit.Footprint.Note;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks the idempotency keys that a unit has passed to its participants, so that it does not repeat a part of an
 * earlier unit. It may repeat all calls with a key, and add further ones. To recognize that, each unit leaves a checksum
 * of the entities that have run the key at the first of them.
 */
record PassedKeys(UnitScope unit, NodeUnits node) {

  /** Called after the method that has begun the unit. Blocks, and throws if the unit must not commit. */
  void check() {
    List<Note> calls = unit.footprint().keyedCalls();
    if (calls.isEmpty()) {
      return;
    }
    Set<String> added = new HashSet<>();
    calls.stream()
        .collect(Collectors.groupingBy(Note::key, LinkedHashMap::new, Collectors.toList()))
        .forEach((key, withKey) -> added.addAll(check(key, withKey)));
    CommitContext running = unit.runningEntity();
    if (!entities(calls, Kind.REPLAYED).isEmpty()
        && (!added.containsAll(unit.footprint().subjects(Kind.CHANGED))
            || (running != null
                && !running.requireKeeper().hasState(running.requireKeeper().checkpoint())))) {
      Method method = unit.method();
      String message =
          UnitLog.LOG.replayBesideChanges(method.getDeclaringClass().getName(), method.getName());
      if (!Hazards.accepts(method, message)) {
        throw new IdempotencyConflictException(message);
      }
    }
  }

  /** Checks the calls with one key, and returns the entities that they add to those of earlier units. */
  private List<String> check(String key, List<Note> calls) {
    List<String> ran = entities(calls, Kind.RAN);
    if (ran.isEmpty()) {
      return List.of();
    }
    // The repetition of a method that has the key itself makes no call.
    boolean extensible = ran.stream()
        .noneMatch(entity -> unit.runsIn(entity) || entity.startsWith(EntityType.UNIT_KEYS));
    List<String> skipped = entities(calls, Kind.REPLAYED).stream()
        .filter(Predicate.not(ran::contains))
        .toList();
    if (!areAlike(calls, ran)
        || !(skipped.isEmpty() || (extensible && areWholeUnits(key, skipped)))) {
      throw UnitLog.LOG.keyInPart(
          unit.method().getDeclaringClass().getName(), unit.method().getName());
    } else if (extensible) {
      var _ = unit.include(() -> {
        node.records().methodsOf(ran.get(0)).storeKeyChecksum(key, checksumOf(ran));
        return true;
      });
    }
    return skipped.isEmpty() ? List.of() : ran;
  }

  /** Whether these entities have all had the key equally often. */
  private static boolean areAlike(List<Note> calls, List<String> entities) {
    Map<String, Long> counts =
        calls.stream().collect(Collectors.groupingBy(Note::subject, Collectors.counting()));
    return entities.stream().map(counts::get).distinct().count() == 1;
  }

  private boolean areWholeUnits(String key, List<String> entities) {
    long stored = unit.include(() -> entities.stream()
        .mapToLong(entity -> node.records().methodsOf(entity).readKeyChecksum(key))
        .sum());
    return stored == checksumOf(entities);
  }

  /** A stored format. It is a sum, so that the checksums of several units add up. */
  static long checksumOf(List<String> entities) {
    return entities.stream()
        .mapToLong(
            entity -> UUID.nameUUIDFromBytes(entity.getBytes(UTF_8)).getLeastSignificantBits())
        .sum();
  }

  private static List<String> entities(List<Note> calls, Kind kind) {
    return calls.stream()
        .filter(call -> call.kind() == kind)
        .map(Note::subject)
        .distinct()
        .toList();
  }
}
