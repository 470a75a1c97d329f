package io.supervised.engine.admin.backup;

import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.child.ledger.RecordPages.PageGap;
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
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Reads a child's entry and the state that belongs to it from the image of a cut. Not thread-safe. */
final class ChildExporter {

  private final RegistryLookup keys;
  private final RegistryImage image;
  private final Consumer<String> warnings;
  private final Map<Integer, TombstoneHorizon> horizons = new HashMap<>();

  ChildExporter(RegistryLookup keys, RegistryImage image, Consumer<String> warnings) {
    this.keys = keys;
    this.image = image;
    this.warnings = warnings;
  }

  /** Returns empty if a backup needs nothing of that name. The image must have loaded its part. */
  Optional<SavedChild> export(String name) {
    int segment = image.segmentOf(name);
    String key = keys.key(segment, name);
    ChildEntry entry = read(key, name).orElse(null);
    if (entry == null || horizons.computeIfAbsent(segment, image::horizon).hides(entry)) {
      return Optional.empty();
    }
    Optional<ChildEntry> state = read(RegistryKey.stateOf(key), name);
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
    Optional<ChildEntry> whole = state.flatMap(kept ->
        belongsTo(kept, entry) ? Optional.of(withPages(name, segment, kept)) : remainderOf(kept));
    return saved(name, segment, entry, whole);
  }

  private ChildEntry withPages(String name, int segment, ChildEntry state) {
    UUID startId = state.desired().startId();
    RecordPages.Copy whole = RecordPages.inline(state.stateOf(startId), page -> {
      String key = keys.key(segment, RegistryLookup.pageName(segment, name, page));
      return read(RegistryKey.stateOf(key), name)
          .flatMap(ChildEntry::savedState)
          .map(DesiredState.SavedState::state)
          .orElse(Snapshot.NONE)
          .bytes();
    });
    whole.gaps().stream()
        .filter(PageGap::impairsBackup)
        .forEach(gap -> warnings.accept(gap.message(name)));
    return withRecord(state, startId, whole.record());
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

  private Optional<ChildEntry> read(String key, String name) {
    Optional<ChildEntry> entry = image.read(key);
    if (entry.filter(ChildEntry::isUnreadable).isPresent()) {
      throw BackupLog.LOG.unreadableEntry(name);
    }
    return entry;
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
