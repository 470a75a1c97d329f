package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.MoveHistory;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import java.util.UUID;

/** Transfers one name from this segment to another, or receives it from another. Not thread-safe. */
final class ChildTransfer {

  private final String name;
  private final SegmentContext context;
  private final ReplicatedDecision decision;
  private final ChildRecord record;

  /** The move count of the handoff that the target segment has not answered yet; 0 if none is pending. */
  private long pendingMove;

  ChildTransfer(
      String name, SegmentContext context, ReplicatedDecision decision, ChildRecord record) {
    this.name = name;
    this.context = context;
    this.decision = decision;
    this.record = record;
  }

  /** Whether the child is moving to another segment and has not arrived there. */
  boolean isInProgress() {
    return decision.isMoving();
  }

  /** Records a user's decision to move the child to another segment. */
  void decide(UUID operation, StoredSpec targetSpec, int to) {
    record.moveHistory(record.moveHistory().moved(operation));
    ChildInfo last = decision.entry().report();
    decision.make(
        new DesiredState.Moved(decision.startId(), targetSpec, to),
        last == null ? null : last.in(ChildState.MOVING));
  }

  /**
   * Hands off a moving child, once all members know of the move so that no holder can run it here again. To be called
   * when it is not running.
   *
   * @param minToken the lowest token that its next activation may have
   */
  void advance(Token minToken) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)) {
      return;
    } else if (!decision.isReplicated()) {
      decision.announce();
    } else if (pendingMove != decision.entry().moves()) {
      pendingMove = decision.entry().moves();
      ChildEntry next = new ChildEntry(
          new DesiredState.Started(moved.startId(), moved.spec()),
          Version.NONE,
          Version.NONE,
          decision.entry().report(),
          record.history().withMoveHistory(record.moveHistory().from(minToken)));
      context.handOff(name, next, new SegmentHint(moved.segment(), next.moves()));
    }
  }

  /**
   * Handles the outcome of a handoff. If the child is known to have arrived, nothing of it is left here.
   *
   * @param moves the move count of that handoff: the child may have returned since, and be moving again
   */
  void onHandoffResult(long moves, boolean arrived) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)
        || decision.entry().moves() != moves) {
      return;
    }
    pendingMove = 0;
    if (arrived) {
      decision.make(new DesiredState.Placed(moved.segment()));
      decision.deleteState();
    } else {
      context.retryLater(name);
    }
  }

  /** Receives the child from another segment. */
  void arrive(ChildEntry incoming) {
    DesiredState.Started started = (DesiredState.Started) incoming.desired();
    StoredSpec spec = context.effectiveSpec(name, started);
    record.adopt(incoming, spec);
    decision.make(new DesiredState.Started(started.operation(), spec), incoming.report());
    decision.report(incoming.report()); // the decision was not made here
  }

  /** Records the segment that has the child after this many moves. */
  void refer(int segment, long moves) {
    record.moveHistory(
        new MoveHistory(moves, DesiredState.NO_OPERATION, record.moveHistory().minToken()));
    decision.make(new DesiredState.Placed(segment));
  }
}
