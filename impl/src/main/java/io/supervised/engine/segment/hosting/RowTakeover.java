package io.supervised.engine.segment.hosting;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides how a holder claims the rows of an inherited entity, so that no write of a previous holder can replace them.
 *
 * @param known the entry that the holder has
 * @param now a new version of the holder, because a horizon may hide an entry with an earlier one
 * @param withState false if the activation claims the state as a {@link StateRow}
 */
record RowTakeover(String key, ChildEntry known, Version now, boolean withState) {

  String stateKey() {
    return RegistryKey.stateOf(key);
  }

  List<String> keys() {
    return withState ? List.of(key, stateKey()) : List.of(key);
  }

  /** Follows all writes of previous holders, and precedes all of this one. */
  private Version fence() {
    return new Version(now.grant(), 0);
  }

  /**
   * The rows to write, by key. An entity without a row for its entry has none, because it may have been purged.
   *
   * @param copies the states in the data grid, which are newer than the rows while the store lags
   */
  Map<String, byte[]> replacements(Map<String, byte[]> rows, Map<String, byte[]> copies) {
    Map<String, byte[]> next = new HashMap<>();
    ChildEntry entry = entryIn(rows).orElse(null);
    if (entry == null || entry.storedSpec().isEmpty()) {
      return next;
    }
    if (entry.shouldRun() && isInherited(entry)) {
      next.put(
          key,
          EntryCodec.of(
              new ChildEntry(entry.desired(), fence(), now, entry.report(), entry.history())));
    }
    if (withState) {
      newestState(rows, copies)
          .or(() -> emptyState(entry))
          .filter(this::isInherited)
          .map(state -> new ChildEntry(state.desired(), fence(), fence(), null))
          .ifPresent(state -> next.put(stateKey(), EntryCodec.of(state)));
    }
    return next;
  }

  /** The newer of the row and the known entry; empty without a row. */
  Optional<ChildEntry> entryIn(Map<String, byte[]> rows) {
    return Optional.ofNullable(rows.get(key))
        .map(row -> EntryCodec.readOrUnreadable(key, row))
        .map(row -> row.isNewerThan(known) ? row : known);
  }

  /** The row of the state, if a claim of this holder has written it and the data grid has nothing newer. */
  Optional<ChildEntry> claimedState(Map<String, byte[]> rows, Map<String, byte[]> copies) {
    return newestState(rows, copies).filter(state -> state.written().equals(fence()));
  }

  private boolean isInherited(ChildEntry entry) {
    return entry.decided().compareTo(fence()) < 0;
  }

  private Optional<ChildEntry> newestState(Map<String, byte[]> rows, Map<String, byte[]> copies) {
    byte[] row = rows.get(stateKey());
    byte[] copy = copies.get(stateKey());
    try {
      return Optional.ofNullable(copy != null && EntryCodec.isNewer(copy, row) ? copy : row)
          .map(frame -> EntryCodec.readOrUnreadable(stateKey(), frame));
    } catch (UncheckedIOException damaged) { // the activation reports it
      SegmentLog.LOG.debugf(damaged, "state of '%s' not claimed", RegistryKey.name(key));
      return Optional.of(ChildEntry.unreadable());
    }
  }

  /** Keeps a late first state out. A lost state stays missing, so that the activation reports it. */
  private static Optional<ChildEntry> emptyState(ChildEntry entry) {
    DesiredState empty = new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE);
    return entry.history().entity().hasState()
        ? Optional.empty()
        : Optional.of(new ChildEntry(empty, Version.NONE, Version.NONE, null));
  }
}
