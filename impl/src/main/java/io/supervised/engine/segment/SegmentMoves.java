package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** How names go from this segment to another one, and come from one. Not thread-safe. */
record SegmentMoves(SegmentSupervisor segment) {

  /** A user wants a child to go on in another segment, with that constraint. */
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

  /** Whether a move is through, in whatever way it ended. */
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

  /** A child comes from another segment; what it has left there comes first. */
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

  /** It comes back before it was known to have left: what it has left here is forgotten before it brings something newer. */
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
      return segment.settled(child, Reply.of(Kind.DONE)); // what it has left here by now is newer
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

  /** A name of this segment goes on elsewhere after so many moves. */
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
