package io.supervised.engine.registry;

import io.supervised.engine.registry.history.OperationIds;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The names for which the last lookup found a state row, but no entry. A child's entry is stored before its state, and is purged only behind a
 * {@link TombstoneHorizon}. A later state without an entry therefore proves that the entry was deleted.
 * Thread-safe.
 */
final class OrphanedStates {

  private final Set<String> keys = ConcurrentHashMap.newKeySet();

  /** {@code state} is the state row of a name without an entry; null if the name has an entry or no such row. */
  void lookedUp(String key, byte @Nullable [] state, TombstoneHorizon horizon) {
    boolean orphaned = Optional.ofNullable(state)
        .flatMap(row -> EntryCodec.read(key, row))
        .filter(entry -> !horizon.isAfterWriteOf(entry) && isOfStartedChild(entry))
        .isPresent();
    if (orphaned) {
      keys.add(key);
    } else {
      keys.remove(key);
    }
  }

  /** A declared child needs no entry, and neither do the receipts of a terminated one.  */
  private static boolean isOfStartedChild(ChildEntry entry) {
    return entry.desired() instanceof DesiredState.SavedState saved
        && OperationIds.isOfOperation(saved.startId())
        && !saved.state().isNone();
  }

  boolean contains(String key) {
    return keys.contains(key);
  }
}
