package io.supervised.engine.feature.unit;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the lookups whose outdated answer has cost a unit of this node too much time to repeat it, so that the next
 * units of that method lock first. Thread-safe.
 */
final class CostlyLookups {

  /** A lock delays the entity's calls, so a method then tries again without it. */
  static final int MAX_LOCKS = 100;

  /**
   * The lookups of one method in the entities of one type.
   *
   * @param prefix of their names; empty for all lookups that the participants make
   */
  record Lookups(Method method, String prefix) {}

  /**
   * The right of one running unit to lock first.
   *
   * @param subject the entity, or the method if its participants choose the entities
   */
  record Turn(Lookups lookups, String subject) {}

  private final Map<Lookups, Integer> locksLeft = new HashMap<>();
  private final Set<String> taken = new HashSet<>();

  /** Spares the monitor on the usual node, which has no such method. */
  private volatile boolean any;

  boolean isEmpty() {
    return !any;
  }

  synchronized void remember(Lookups lookups) {
    locksLeft.put(lookups, MAX_LOCKS);
    any = true;
  }

  /**
   * Whether the unit is to lock first, and must {@link #release} the turn. Only one unit does so for each entity,
   * because slow readers that take turns would all miss their deadlines, and its lock protects the others too.
   */
  synchronized boolean take(Turn turn) {
    if (!locksLeft.containsKey(turn.lookups) || !taken.add(turn.subject)) {
      return false;
    }
    locksLeft.computeIfPresent(turn.lookups, (same, left) -> left > 1 ? left - 1 : null);
    return true;
  }

  /** Forgets the lookups if the method has become cheap to repeat. */
  synchronized void release(Turn turn, boolean cheap) {
    taken.remove(turn.subject);
    if (cheap) {
      locksLeft.remove(turn.lookups);
    }
    any = !locksLeft.isEmpty();
  }
}
