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

  public static Optional<RestoreMarker> in(ChildRegistry registry) {
    return registry
        .readState(NAME, Consistency.ACKNOWLEDGED)
        .flatMap(ChildEntry::savedState)
        .map(kept -> {
          ByteBuffer bytes = ByteBuffer.wrap(kept.state().bytes());
          return new RestoreMarker(
              kept.startId(), Instant.ofEpochMilli(bytes.getLong()), bytes.get() == 1);
        });
  }

  public DesiredState.SavedState asState() {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES + 1)
        .putLong(time.toEpochMilli())
        .put((byte) (complete ? 1 : 0))
        .array();
    return new DesiredState.SavedState(id, new Snapshot(0, bytes).withOldestLineage());
  }
}
