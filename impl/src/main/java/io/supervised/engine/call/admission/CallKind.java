package io.supervised.engine.call.admission;

import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;

/** Says which limits apply to a call, by what its refusal would cost. */
public enum CallKind {
  /** A call whose caller learns of a refusal, and loses no work by it. All limits apply. */
  ORDINARY,

  /**
   * A reliable message, a read of a watch, or a one-way call without a deadline. The caller's node does not refuse it
   * for time, because it would be repeated or lost.
   */
  UNATTENDED,

  /**
   * A call of a unit of work that already holds an entity. It is not refused for time, and has a reserve of memory,
   * because its refusal would waste the earlier calls of the unit.
   */
  CONTINUING,

  /** A request that ends a unit of work, or asks for its outcome. No limit applies. */
  SETTLING,

  /** A request between nodes. Only the capacity of its queues applies, because the cluster depends on it. */
  INTERNAL;

  /** The kind of a call to a method of the application; {@code unlimited} says that it has no deadline. */
  public static CallKind of(CallHeaders headers, boolean unlimited) {
    JoinedCall joined = headers.joined();
    if (joined != null && !joined.opens()) {
      return CONTINUING;
    }
    CallIdentity identity = headers.identity();
    return !unlimited && (identity == null || identity instanceof CallIdentity.Keyed)
        ? ORDINARY
        : UNATTENDED;
  }

  /** Whether the call passes a full outbox and the start limit, because the calls there may wait for its locks. */
  public boolean holdsLocks() {
    return this == CONTINUING || this == SETTLING;
  }

  boolean isOfApplication() {
    return this != SETTLING && this != INTERNAL;
  }
}
