package io.supervised.engine.registry;

import io.supervised.engine.state.Snapshot;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Records the last restore of a backup into the cluster. Like a {@link Horizon}, it is stored as the state of a name that no child can
 * have, so previous versions carry it along.
 *
 * @param id of the restore; the same when an interrupted restore is resumed
 */
public record RestoreMarker(UUID id, Instant time) {

  public static final String NAME = "\u0005restore";

  public static Optional<RestoreMarker> in(ChildRegistry registry) {
    return registry
        .state(NAME)
        .map(kept -> new RestoreMarker(
            kept.life(),
            Instant.ofEpochMilli(ByteBuffer.wrap(kept.state().bytes()).getLong())));
  }

  public DesiredState.Kept asState() {
    byte[] millis = ByteBuffer.allocate(Long.BYTES).putLong(time.toEpochMilli()).array();
    return new DesiredState.Kept(id, new Snapshot(0, millis).begunLongAgo());
  }
}
