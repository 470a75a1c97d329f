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
final class NameTransfer {

  private final String name;
  private final SegmentContext around;
  private final ReplicatedDecision decision;
  private final ChildRecord memory;

  /** The move count of the handoff that the target segment has not answered yet; 0 if none is pending. */
  private long ordered;

  NameTransfer(
      String name, SegmentContext around, ReplicatedDecision decision, ChildRecord memory) {
    this.name = name;
    this.around = around;
    this.decision = decision;
    this.memory = memory;
  }

  /** Whether the child is moving to another segment and has not arrived there. */
  boolean isUnderWay() {
    return decision.isMoving();
  }

  /** Records a user's decision to move the child to another segment. */
  void decide(UUID operation, StoredSpec there, int to) {
    memory.course(memory.course().moved(operation));
    ChildInfo last = decision.entry().report();
    decision.make(
        new DesiredState.Moved(decision.life(), there, to),
        last == null ? null : last.in(ChildState.MOVING));
  }

  /**
   * Hands off a moving child, once all members know of the move so that no holder can run it here again. To be called
   * when it is not running.
   *
   * @param least the lowest token that its next activation may have
   */
  void goOn(Token least) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)) {
      return;
    } else if (!decision.isKnown()) {
      decision.announce();
    } else if (ordered != decision.entry().moves()) {
      ordered = decision.entry().moves();
      ChildEntry next = new ChildEntry(
          new DesiredState.Started(moved.life(), moved.spec()),
          Version.NONE,
          Version.NONE,
          decision.entry().report(),
          memory.history().on(memory.course().from(least)));
      around.handOver(name, next, new SegmentHint(moved.segment(), next.moves()));
    }
  }

  /**
   * Handles the outcome of a handoff. If the child is known to have arrived, nothing of it is left here.
   *
   * @param moves the move count of that handoff: the child may have returned since, and be moving again
   */
  void ends(long moves, boolean arrived) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)
        || decision.entry().moves() != moves) {
      return;
    }
    ordered = 0;
    if (arrived) {
      decision.make(new DesiredState.Placed(moved.segment()));
      decision.forgetState();
    } else {
      around.again(name);
    }
  }

  /** Receives the child from another segment. */
  void arrive(ChildEntry handed) {
    DesiredState.Started started = (DesiredState.Started) handed.desired();
    StoredSpec spec = around.ruling(name, started);
    memory.adopt(handed, spec);
    decision.make(new DesiredState.Started(started.operation(), spec), handed.report());
    decision.report(handed.report()); // the decision was not made here
  }

  /** Records the segment that has the child after this many moves. */
  void refer(int segment, long moves) {
    memory.course(
        new MoveHistory(moves, DesiredState.NO_OPERATION, memory.course().next()));
    decision.make(new DesiredState.Placed(segment));
  }
}
