package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.SavedChild;
import java.util.UUID;

/**
 * Asks the holder of a segment to restore one child of a backup.
 *
 * @param restore identifies the restore. The child's entry records it, so a repeated order changes nothing.
 * @param replace whether an existing child of that name is replaced
 * @param moves the move count that the restored entry gets
 * @param sourceRound an upper bound for the rounds of the tokens in the cluster that the backup was taken from
 */
public record RestoreOrder(
    SavedChild child, UUID restore, boolean replace, long moves, long sourceRound) {

  /** Whether the entry is that of a child which the application started. Declared children run in an empty cluster too. */
  public static boolean isOccupied(ChildEntry entry) {
    return entry.isPassivated() || !entry.desired().startId().equals(DesiredState.NO_OPERATION);
  }

  /** Whether the entry is the tombstone of a child that the application started. A backup has it only for the receipts of that child. */
  public static boolean isTemporaryTombstone(ChildEntry entry) {
    return entry.isTemporary() && !isOccupied(entry);
  }

  /** Whether the entry descends from one that the given restore wrote. */
  public static boolean isRestored(ChildEntry entry, UUID restore) {
    return entry.history().moveHistory().lastOperation().equals(restore);
  }
}
