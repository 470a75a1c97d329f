package io.supervised.engine.core.replica;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;

/**
 * Decides when a holder may write a registry entry of its segment, and when the write may be acknowledged.
 *
 * <p>The data grid alone cannot decide this, because it keeps running in every partition, each with its own data. A write that
 * all live members have, made under a lease that is still valid, is known to every possible next holder.
 *
 * <p>Of two entries for a name, the one with the newer user operation must win, and for the same operation, the one that its
 * holder wrote last. A cluster that bootstrapped while the only node that knew of an operation hung has its own entries when that
 * node returns. They are newer, but must not undo the operation.
 */
public final class WriteRule {

  private WriteRule() {}

  /**
   * Whether this node may write entries of the segment. It is the only writer while it holds the segment, has a lease and is in
   * sync.
   */
  public static boolean mayWrite(State state, int segment) {
    // Invariant S3: a holder with a stale copy would bring terminated children back.
    return state.heldSegments().segment(segment) != null
        && state.isLeasedFor(0) // against writes without a lease
        && state.isInSync();
  }

  /**
   * Whether a write may be acknowledged: the data grid did not change during it and contained every member that is not proved
   * dead, and this node may still write.
   */
  public static boolean mayAcknowledge(State state, int segment, GridView before, GridView after) {
    // Invariant S1: every possible next holder has an acknowledged write.
    return mayWrite(state, segment)
        && hasReachedAll(state, before, after); // against writes that a member lacks
  }

  /** Whether this node has every acknowledged write, and no further one can be acknowledged without it. */
  public static boolean hasAcknowledgedWrites(State state) {
    return state.status() == State.MemberStatus.MEMBER && state.isLeasedFor(0) && state.isInSync();
  }

  /**
   * Whether a {@link ReplicaRound} in this view includes every node that may know the current table, or may acknowledge a write.
   * The leader need not be in sync yet, because it may obtain that table only through its own round.
   */
  public static boolean mayRecordReplicas(State state, GridView view) {
    return (hasAcknowledgedWrites(state) || (state.awaitsVerification() && state.isLeasedFor(0)))
        && hasReachedAll(state, view, view);
  }

  private static boolean hasReachedAll(State state, GridView before, GridView after) {
    if (!before.hasLastedUntil(after)) {
      return false;
    }
    for (Member member : state.members()) {
      if (!after.members().contains(member.data()) && !state.peers().isDead(member.id())) {
        return false;
      }
    }
    return true;
  }
}
