package io.supervised.engine.registry;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Records the last restore of a backup into the cluster. Like a {@link TombstoneHorizon}, it is stored as the state of a name that no child can
 * have, so previous versions carry it along.
 *
 * @param id of the restore; the same when an interrupted restore is resumed
 * @param complete false while the restore runs, and after it was interrupted
 */
public record RestoreMarker(UUID id, Instant time, boolean complete) {

  public static final String NAME = "\u0005restore";
  public static final String KEY = RegistryKey.stateOf(NAME);

  private static final byte INCOMPLETE = 0;
  private static final byte COMPLETE = 1;

  /** Earlier releases read this as {@link #INCOMPLETE}. */
  private static final byte PAUSING = 2;

  public static Optional<RestoreMarker> in(ChildRegistry registry) {
    return registry.readState(NAME, Consistency.ACKNOWLEDGED).flatMap(RestoreMarker::of);
  }

  public static Optional<RestoreMarker> of(ChildEntry stored) {
    return stored.savedState().map(kept -> {
      ByteBuffer bytes = ByteBuffer.wrap(kept.state().bytes());
      return new RestoreMarker(
          kept.startId(), Instant.ofEpochMilli(bytes.getLong()), bytes.get() == COMPLETE);
    });
  }

  /** Whether a stored marker is {@link #asPause a pause}. */
  public static boolean pauses(ChildEntry stored) {
    return stored
        .savedState()
        .filter(kept -> kept.state().bytes()[Long.BYTES] == PAUSING)
        .isPresent();
  }

  public DesiredState.SavedState asState() {
    return withStatus(complete ? COMPLETE : INCOMPLETE);
  }

  /** The stored form of an incomplete restore during which no child may run. */
  public DesiredState.SavedState asPause() {
    return withStatus(PAUSING);
  }

  private DesiredState.SavedState withStatus(byte status) {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES + 1)
        .putLong(time.toEpochMilli())
        .put(status)
        .array();
    return new DesiredState.SavedState(id, new Snapshot(0, bytes).withOldestLineage());
  }
}
