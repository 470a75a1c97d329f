package io.supervised.engine.core;

import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Message.Farewell;
import io.supervised.engine.core.Message.Leaving;
import io.supervised.engine.core.State.Standing;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements a graceful leave. The member receives no more grants, releases its segments, and is then removed by the next epoch,
 * on which it still votes. The other members therefore never have to detect its departure.
 */
final class Leaver {

  private Leaver() {}

  /** Repeatedly notifies all members until an epoch without this node is decided. */
  static Step tick(State state) {
    ProposerState proposer = state.proposer();
    EpochRecord epoch = state.epoch();
    if (epoch == null
        || !state.holdings().leaving()
        || state.mono() - proposer.lastSought() < state.timing().retry()) {
      return Step.of(state);
    }
    boolean departed = state.holdings().bySegment().isEmpty();
    if (departed && epoch.isOnlyMember(state.id())) {
      return Step.of(state.in(Standing.GONE));
    }
    List<Effect> news = new ArrayList<>();
    for (NodeId member : epoch.ids()) {
      news.add(new Send(member, new Leaving(departed)));
    }
    return new Step(state.with(proposer.seeking(state.mono())), news);
  }

  static Step announced(State state, NodeId from, Leaving leaving) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || !epoch.has(from)) {
      return Step.of(state);
    }
    return Leader.assign(
        state.with(state.peers().seeingOff(from, leaving.departed(), state.mono())));
  }

  /** Ends the node without waiting for its removal. It runs no children, and never will again. */
  static Step farewell(State state) {
    List<Effect> news = new ArrayList<>();
    for (Member member : state.members()) {
      if (!member.id().equals(state.id())) {
        news.add(new Send(member.id(), new Farewell()));
      }
    }
    return new Step(state.in(Standing.GONE), news);
  }
}
