package io.supervised.engine.child;

import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.UUID;

/**
 * Names the states of a child for its watchers. A version consists of the child's start operation and a digest of its state, so every holder
 * computes the same one, also for a passivated child. Versions are wire format.
 */
public final class StateVersions {

  /** Matches no version: the child is gone, or only a call can tell what has become of it. */
  public static final String NONE = "-";

  private StateVersions() {}

  public static String of(UUID startId, Snapshot record) {
    return startId + " " + UUID.nameUUIDFromBytes(Ledger.strip(record).bytes());
  }

  /** The version of the last checkpoint, which may not be replicated yet. */
  public static String of(LiveChild child) {
    StateKeeper keeper = child.keeper();
    return keeper == null || child.isTerminating()
        ? NONE
        : of(child.plan().state().startId(), keeper.checkpoint());
  }

  /** The prefix that all versions of the same child share, as opposed to a later child of its name. */
  public static String childOf(String version) {
    return version.substring(0, version.indexOf(' ') + 1);
  }
}
