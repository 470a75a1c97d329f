package io.supervised.engine.codec.snapshot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The serialized state of a child.
 *
 * <p>The successive states of a child form a lineage, in which each derives from the previous one. A cluster that
 * bootstraps again while the nodes with the child's state are unreachable starts a new lineage.
 *
 * @param version the {@code stateVersion} of the bean that wrote it
 * @param bytes must not be modified; empty if there is no state
 * @param lineageRound the round of the epoch in which its lineage began; 0 if no state of the child was ever known
 */
@SuppressWarnings("ArrayRecordComponent") // only carries the bytes, and is never compared
public record Snapshot(int version, byte[] bytes, long lineageRound) {

  private static final long OLDEST_LINEAGE = 1;

  /** There is no state to restore. */
  public static final Snapshot NONE = new Snapshot(0, new byte[0]);

  /** A state existed, but was deleted with its child. */
  public static final Snapshot DROPPED = NONE.withOldestLineage();

  /** Creates a snapshot whose lineage is not yet assigned. */
  public Snapshot(int version, byte[] bytes) {
    this(version, bytes, 0);
  }

  public boolean isNone() {
    return bytes.length == 0;
  }

  public boolean hasSameContent(@Nullable Snapshot other) {
    return other != null && version == other.version && Arrays.equals(bytes, other.bytes);
  }

  /** Returns a copy in a lineage that began before any other that it can be compared with. */
  public Snapshot withOldestLineage() {
    return withLineage(OLDEST_LINEAGE);
  }

  public Snapshot withLineage(long round) {
    return new Snapshot(version, bytes, round);
  }

  /** Returns an empty snapshot in the same lineage. */
  public Snapshot emptied() {
    return NONE.withLineage(lineageRound);
  }
}
