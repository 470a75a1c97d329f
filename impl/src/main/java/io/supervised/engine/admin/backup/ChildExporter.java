package io.supervised.engine.admin.backup;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.ReceiptPage;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.RestoreOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Reads a child's entry and the state that belongs to it, from an image or while the cluster keeps writing both. Not thread-safe. */
final class ChildExporter {

  private static final int ATTEMPTS = 500;

  private final RegistryLookup keys;
  private final Source source;
  private final Consumer<String> warnings;
  private final Map<Integer, TombstoneHorizon> horizons = new HashMap<>();

  /** The registry, or a copy of it. */
  interface Source {

    int segmentOf(String name);

    TombstoneHorizon horizon(int segment);

    /** Returns a placeholder for an entry in the format of a newer version. */
    Optional<ChildEntry> read(String key, TombstoneHorizon horizon);

    /** Whether two reads can see different moments. */
    boolean changes();
  }

  private record Live(RegistryLookup lookup) implements Source {

    @Override
    public int segmentOf(String name) {
      return lookup.segmentOf(name);
    }

    @Override
    public TombstoneHorizon horizon(int segment) {
      return lookup.horizon(segment);
    }

    @Override
    public Optional<ChildEntry> read(String key, TombstoneHorizon horizon) {
      return Optional.ofNullable(
          lookup.registry().forHolder().current(List.of(key), horizon).get(key));
    }

    @Override
    public boolean changes() {
      return true;
    }
  }

  ChildExporter(RegistryLookup lookup, Consumer<String> warnings) {
    this(lookup, new Live(lookup), warnings);
  }

  ChildExporter(RegistryLookup keys, Source source, Consumer<String> warnings) {
    this.keys = keys;
    this.source = source;
    this.warnings = warnings;
  }

  /** Returns empty if a backup needs nothing of that name. */
  Optional<SavedChild> export(String name) {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      int segment = source.segmentOf(name);
      String key = keys.key(segment, name);
      // read before the entry: live entries are rewritten before a horizon passes them
      TombstoneHorizon horizon = horizons.computeIfAbsent(segment, source::horizon);
      ChildEntry entry = read(key, name, horizon).orElse(null);
      if (entry == null || horizon.hides(entry)) {
        return Optional.empty();
      }
      if (!(entry.desired() instanceof DesiredState.Placed)) {
        Optional<ChildEntry> state = read(RegistryKey.stateOf(key), name, horizon);
        if (state
            .filter(kept -> DeletionMark.ends(entry.desired().startId(), kept.desired()))
            .isPresent()) {
          return Optional.empty();
        } else if (RestoreOrder.isTemporaryTombstone(entry)) {
          return state
              .flatMap(ChildExporter::remainderOf)
              .flatMap(left -> saved(name, segment, entry, Optional.of(left)));
        } else if (state.isEmpty() && entry.history().entity().hasState()) {
          warnings.accept(BackupLog.LOG.stateLost(name));
        }
        if (state.isEmpty() || !source.changes() || !isAhead(state.get(), entry)) {
          Optional<ChildEntry> whole = state.flatMap(kept -> belongsTo(kept, entry)
              ? Optional.of(withReceipts(name, segment, kept, horizon))
              : remainderOf(kept));
          if (whole.filter(ChildExporter::lacksPage).isEmpty()) {
            return saved(name, segment, entry, whole);
          } else if (attempt == ATTEMPTS || !source.changes()) {
            warnings.accept(LedgerLog.LOG.pageNotSaved(name));
            return saved(name, segment, entry, whole);
          }
        } else if (attempt == ATTEMPTS) {
          warnings.accept(BackupLog.LOG.stateDeleted(name));
          return saved(name, segment, entry, Optional.empty());
        }
      }
      LockSupport.parkNanos(Backoff.BUSY.nanos());
    }
    throw BackupLog.LOG.unsettled(name);
  }

  private ChildEntry withReceipts(
      String name, int segment, ChildEntry state, TombstoneHorizon horizon) {
    UUID startId = state.desired().startId();
    Snapshot whole = ReceiptPage.inline(state.stateOf(startId), page -> {
      String key = keys.key(segment, RegistryLookup.pageName(segment, name, page));
      return read(RegistryKey.stateOf(key), name, horizon)
          .flatMap(ChildEntry::savedState)
          .map(DesiredState.SavedState::state)
          .orElse(Snapshot.NONE)
          .bytes();
    });
    return withRecord(state, startId, whole);
  }

  /** The receipts of a terminated child. Without them, its successor would apply a message again that its sender still has. */
  private static Optional<ChildEntry> remainderOf(ChildEntry state) {
    return Optional.of(Ledger.remainderOf(state.stateOf(state.desired().startId())))
        .filter(left -> !left.isEmpty())
        .map(left -> withRecord(state, OperationIds.REMAINDER, left.replaceIn(Snapshot.DROPPED)));
  }

  private static ChildEntry withRecord(ChildEntry state, UUID startId, Snapshot record) {
    return new ChildEntry(
        new DesiredState.SavedState(startId, record), state.decided(), state.written(), null);
  }

  /** A busy child can replace the page of its reminders and messages after its record was read. */
  private static boolean lacksPage(ChildEntry state) {
    return Ledger.refersToPage(state.stateOf(state.desired().startId()));
  }

  private Optional<ChildEntry> read(String key, String name, TombstoneHorizon horizon) {
    Optional<ChildEntry> entry = source.read(key, horizon);
    if (entry.filter(ChildEntry::isUnreadable).isPresent()) {
      throw BackupLog.LOG.unreadableEntry(name);
    }
    return entry;
  }

  /** A termination or a move deletes the state with a write of its own, which can arrive before the new entry. */
  private static boolean isAhead(ChildEntry state, ChildEntry entry) {
    boolean terminated = entry.desired() instanceof DesiredState.Ended && !entry.isPassivated();
    return !terminated
        && !belongsTo(state, entry)
        && state.decided().compareTo(entry.written()) > 0;
  }

  private static boolean belongsTo(ChildEntry state, ChildEntry entry) {
    if (!(state.desired() instanceof DesiredState.SavedState kept) || isDeletion(kept)) {
      return false;
    }
    return entry.desired() instanceof DesiredState.Ended ended
        ? ended.operation().equals(OperationIds.passivationOf(kept.startId()))
        : entry.desired().startId().equals(kept.startId());
  }

  private static boolean isDeletion(DesiredState.SavedState kept) {
    return kept.startId().equals(DesiredState.NO_OPERATION)
        && kept.state().isNone()
        && kept.state().lineageRound() == Snapshot.DROPPED.lineageRound();
  }

  private static Optional<SavedChild> saved(
      String name, int segment, ChildEntry entry, Optional<ChildEntry> state) {
    if (segment == HeldSegments.LOCAL && state.isEmpty()) {
      return Optional.empty(); // every node starts its own
    }
    int destination =
        entry.desired() instanceof DesiredState.Moved moved ? moved.segment() : segment;
    return Optional.of(new SavedChild(
        name, destination, EntryCodec.of(entry), state.map(EntryCodec::of).orElse(new byte[0])));
  }
}
