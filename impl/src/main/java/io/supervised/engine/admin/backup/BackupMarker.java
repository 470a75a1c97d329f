package io.supervised.engine.admin.backup;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;

/**
 * Records when the last complete backup of the cluster began. Like a {@code RestoreMarker}, it is stored as the state of a name that no child
 * can have. Any node writes it. The time is also the version of the entry, so the latest backup wins.
 */
public final class BackupMarker {

  /** How often a node reads the marker. */
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private static final String NAME = "\u0005backup";
  public static final String KEY = RegistryKey.stateOf(NAME);

  private BackupMarker() {}

  /** Writes the marker in the background. */
  public static void record(ChildRegistry registry, Instant taken) {
    registry.put(KEY, entry(taken));
  }

  static boolean isIn(ChildRegistry registry) {
    return registry.readState(NAME, Consistency.ACKNOWLEDGED).isPresent();
  }

  static ChildEntry entry(Instant taken) {
    Version version = new Version(Version.NONE.grant(), taken.toEpochMilli());
    byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(taken.toEpochMilli()).array();
    DesiredState content = new DesiredState.SavedState(
        DesiredState.NO_OPERATION, new Snapshot(0, time).withOldestLineage());
    return new ChildEntry(content, version, version, null);
  }

  /** The time in the entry under {@link #KEY}. */
  public static Instant timeOf(ChildEntry marker) {
    return Instant.ofEpochMilli(
        ByteBuffer.wrap(marker.stateOf(DesiredState.NO_OPERATION).bytes()).getLong());
  }
}
