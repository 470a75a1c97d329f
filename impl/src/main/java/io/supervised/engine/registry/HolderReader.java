package io.supervised.engine.registry;

import io.supervised.StateUnavailableException;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.log.RegistryLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@linkplain Consistency#ACKNOWLEDGED acknowledged} entries and states from which a holder makes decisions, several in one query. It
 * also notices rows that the archive has lost. Thread-safe.
 */
public final class HolderReader {

  private final ChildRegistry registry;

  /**
   * The names for which the last lookup found a state row, but no entry. A child's entry is stored before its state,
   * and is purged only behind a {@link TombstoneHorizon}. A later state without an entry therefore proves that the
   * entry was deleted.
   */
  private final Set<String> orphans = ConcurrentHashMap.newKeySet();

  HolderReader(ChildRegistry registry) {
    this.registry = registry;
  }

  /** The current entries of some keys of one segment, with placeholders for those in the format of a newer version. */
  public Map<String, ChildEntry> current(Collection<String> keys, TombstoneHorizon horizon) {
    Map<String, ChildEntry> entries = inGrid(keys);
    if (registry.archive().isPresent()) {
      List<String> wanted = withStates(keys, key -> !entries.containsKey(key));
      addRows(entries, keys, registry.rows(wanted), horizon, (key, state) -> {});
    }
    return entries;
  }

  /**
   * Reads the current entries of children that may be about to start. May wait for the data grid, but not for the archive.
   *
   * @param keys may repeat a key for which several callers wait
   * @param stateRows receives, by the key of the child, the state rows that the same query has read from the archive
   */
  public CompletionStage<Map<String, ChildEntry>> lookUp(
      Collection<String> keys,
      TombstoneHorizon horizon,
      BiConsumer<String, Optional<byte[]>> stateRows) {
    Map<String, ChildEntry> entries = inGrid(keys);
    return registry
        .archive()
        .map(archive -> archive
            .readLater(withStates(keys, key -> true))
            .thenApply(rows -> addRows(entries, keys, rows, horizon, stateRows)))
        .orElseGet(() -> CompletableFuture.completedStage(entries));
  }

  private Map<String, ChildEntry> inGrid(Collection<String> keys) {
    Map<String, ChildEntry> entries = new HashMap<>();
    for (String key : keys) {
      registry.read(key, Consistency.IN_SYNC).ifPresent(entry -> entries.put(key, entry));
    }
    return entries;
  }

  private static List<String> withStates(Collection<String> keys, Predicate<String> needsState) {
    List<String> wanted = new ArrayList<>(keys);
    keys.stream().filter(needsState).map(RegistryKey::stateOf).forEach(wanted::add);
    return wanted;
  }

  private Map<String, ChildEntry> addRows(
      Map<String, ChildEntry> entries,
      Collection<String> keys,
      Map<String, byte[]> found,
      TombstoneHorizon horizon,
      BiConsumer<String, Optional<byte[]>> stateRows) {
    Map<String, byte[]> rows = new HashMap<>(found);
    rows.keySet().retainAll(Set.copyOf(keys));
    for (String key : keys) {
      byte[] state = found.get(RegistryKey.stateOf(key));
      boolean hasEntry = entries.containsKey(key) || rows.containsKey(key);
      checkForOrphan(key, hasEntry || state == null || isRestoring() ? null : state, horizon);
      stateRows.accept(key, Optional.ofNullable(state));
    }
    merge(entries, rows, horizon);
    return entries;
  }

  /** {@code state} is the state row of a name without an entry; null if the name has an entry or no such row. */
  private void checkForOrphan(String key, byte @Nullable [] state, TombstoneHorizon horizon) {
    boolean orphaned = Optional.ofNullable(state)
        .flatMap(row -> EntryCodec.read(key, row))
        .filter(entry -> !horizon.isAfterWriteOf(entry) && isOfStartedChild(entry))
        .isPresent();
    if (orphaned) {
      orphans.add(key);
    } else {
      orphans.remove(key);
    }
  }

  /** A declared child needs no entry, and neither do the receipts of a terminated one.  */
  private static boolean isOfStartedChild(ChildEntry entry) {
    return entry.desired() instanceof DesiredState.SavedState saved
        && OperationIds.isOfOperation(saved.startId())
        && !saved.state().isNone();
  }

  /** A restore writes a state before its entry. */
  private boolean isRestoring() {
    return RestoreMarker.in(registry).filter(marker -> !marker.complete()).isPresent();
  }

  /** The reason why a name that {@link #current} has not found must not be taken for a new one, if there is any. Never blocks. */
  public Optional<StateUnavailableException> lostEntry(String key) {
    return orphans.contains(key)
        ? Optional.of(RegistryLog.LOG.entryRowMissing(RegistryKey.name(key)))
        : Optional.empty();
  }

  /** Updates the entries that were just read from the data grid with the newer rows of some keys. Changes nothing if it throws. */
  public void mergeRows(
      Map<String, ChildEntry> entries, Collection<String> keys, TombstoneHorizon horizon) {
    if (registry.archive().isPresent()) {
      merge(entries, registry.rows(keys), horizon);
    }
  }

  private void merge(
      Map<String, ChildEntry> entries, Map<String, byte[]> rows, TombstoneHorizon horizon) {
    entries
        .entrySet()
        .removeIf(
            each -> ArchiveReader.covers(each.getKey()) && horizon.hidesCopy(each.getValue()));
    rows.forEach((key, frame) -> {
      ChildEntry row = EntryCodec.readOrUnreadable(key, frame);
      ChildEntry copy = entries.get(key);
      if (copy == null || row.isNewerThan(copy)) {
        entries.put(key, row);
        if (copy != null && !RegistryKey.isState(key)) {
          registry.put(key, row); // or queries would keep finding the outdated copy
        }
      }
    });
  }

  /**
   * The state of a child.
   *
   * @param archived whether the archive is known to have it
   */
  public record CurrentState(Optional<ChildEntry> entry, boolean archived) {}

  /**
   * Reads the {@linkplain Consistency#ACKNOWLEDGED acknowledged} state of a child that is about to start.
   *
   * @param required whether the entry of the child records that it has a state
   * @throws StateUnavailableException if a required state is missing
   */
  public CurrentState currentState(String key, boolean required) {
    String stateKey = RegistryKey.stateOf(key);
    return currentState(
        key,
        required,
        () -> Optional.ofNullable(registry.rows(List.of(stateKey)).get(stateKey)));
  }

  /** The same with a row that may have been read before. */
  public CurrentState currentState(
      String key, boolean required, Supplier<Optional<byte[]>> stateRow) {
    Optional<ChildEntry> copy = registry.readState(key, Consistency.IN_SYNC);
    Optional<ChildEntry> row =
        stateRow.get().map(frame -> ChildRegistry.decodeState(RegistryKey.stateOf(key), frame));
    if (required && copy.isEmpty() && row.isEmpty()) {
      throw RegistryLog.LOG.stateRowMissing(RegistryKey.name(key));
    }
    boolean archived = row.isPresent() && (copy.isEmpty() || !copy.get().isNewerThan(row.get()));
    return new CurrentState(archived ? row : copy, archived);
  }
}
