package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Handles the commands that move names from this segment to another, or from another to this one. Not thread-safe. */
record SegmentMoves(SegmentSupervisor segment) {

  /** Moves a child to another segment with the given constraint, for a user. */
  CompletionStage<Reply> move(String child, UUID operation, int to, String constraint) {
    ChildController present = segment.controller(child);
    if (present == null || !present.isWanted()) {
      return whatElse(child, operation);
    } else if (present.spec().constraint().equals(constraint)) {
      return segment.settled(child, Reply.of(Kind.DONE));
    } else if (present.isGivenUp()) {
      return Reply.of(Kind.CONFLICT).now();
    }
    return segment.decide(child, name -> name.move(operation, to, constraint));
  }

  private CompletionStage<Reply> whatElse(String child, UUID operation) {
    ChildEntry known = segment.known(child);
    if (known != null && known.desired() instanceof DesiredState.Placed placed) {
      return Reply.elsewhere(placed.segment(), known.moves()).now();
    } else if (known != null && known.desired() instanceof DesiredState.Moved) {
      return isBy(operation, known)
          ? segment.settled(child, Reply.of(Kind.DONE))
          : Reply.of(Kind.UNSETTLED).now();
    }
    return Reply.of(Kind.ABSENT).now();
  }

  /** Replies whether a move has finished, with any outcome. */
  CompletionStage<Reply> moved(String child, UUID operation) {
    ChildEntry known = segment.known(child);
    if (known == null) {
      return Reply.of(Kind.ABSENT).now();
    } else if (known.desired() instanceof DesiredState.Placed placed) {
      return Reply.elsewhere(placed.segment(), known.moves()).now();
    } else if (known.desired() instanceof DesiredState.Moved && isBy(operation, known)) {
      return Reply.of(Kind.UNSETTLED).now();
    }
    return segment.settled(child, Reply.of(Kind.DONE));
  }

  private static boolean isBy(UUID operation, ChildEntry known) {
    return known.history().course().by().equals(operation);
  }

  /** Receives a child from another segment, after importing the state that it has left there. */
  CompletionStage<Reply> receive(Handover order) {
    Optional<ChildEntry> handed = order.read();
    if (handed.isEmpty()) {
      return Reply.of(Kind.UNSETTLED).now();
    } else if (knows(order.child(), handed.get().moves())) {
      return segment.settled(order.child(), Reply.of(Kind.DONE));
    }
    confirmDeparture(order.child());
    return segment
        .context()
        .stateIn(order.from(), order.child())
        .thenCompose(state -> state
            .filter(kept -> kept.life().equals(handed.get().desired().life()))
            .map(kept -> receive(order.child(), handed.get(), kept))
            .orElseGet(() -> take(order.child(), handed.get())));
  }

  /**
   * Completes the departure of a child that returns before it was confirmed, so that its old state is deleted before
   * the newer one is imported.
   */
  private void confirmDeparture(String child) {
    ChildEntry known = segment.known(child);
    if (known != null) {
      segment.handedOver(child, known.moves(), true);
    }
  }

  private CompletionStage<Reply> receive(String child, ChildEntry handed, DesiredState.Kept state) {
    if (!segment.mayDecide()) {
      return Reply.of(Kind.UNSETTLED).now();
    } else if (knows(child, handed.moves())) {
      return segment.settled(child, Reply.of(Kind.DONE)); // the state in this segment is newer
    }
    return segment
        .importState(child, state)
        .thenCompose(outcome ->
            outcome.isSafe() ? take(child, handed) : Reply.of(Kind.UNSETTLED).now());
  }

  private CompletionStage<Reply> take(String child, ChildEntry handed) {
    if (!segment.mayDecide()) {
      return Reply.of(Kind.UNSETTLED).now();
    } else if (knows(child, handed.moves())) {
      return segment.settled(child, Reply.of(Kind.DONE));
    }
    return segment.decide(child, name -> name.receive(handed));
  }

  /** Records the segment that has a name of this segment after this many moves. */
  CompletionStage<Reply> refer(String child, int where, long moves) {
    return knows(child, moves)
        ? segment.settled(child, Reply.of(Kind.DONE))
        : segment.decide(child, name -> name.refer(where, moves));
  }

  private boolean knows(String child, long moves) {
    ChildEntry known = segment.known(child);
    return known != null && known.moves() >= moves;
  }
}
