package io.supervised.engine.core;

import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Message.Accept;
import io.supervised.engine.core.Message.Accepted;
import io.supervised.engine.core.Message.Commit;
import io.supervised.engine.core.Message.Prepare;
import io.supervised.engine.core.Message.Reject;

/**
 * Implements the Paxos acceptor for the next epoch, which promises and accepts. A node that is in no epoch yet votes on the first
 * one.
 */
final class Voter {

  private Voter() {}

  static Step prepared(State state, NodeId from, Prepare asked) {
    Witness witness = state.witness();
    if (state.isElastic() && asked.base().equals(Epoch.NONE) && ClusterBootstrap.isAdrift(state)) {
      return Epochs.resign(
          state); // with its own list, it may be unable to see that a bootstrap has a quorum
    }
    if (!asked.base().equals(state.base())) {
      return elsewhere(state, from, asked.base());
    }
    if (!witness.acceptor().admits(asked.ballot())) {
      return reject(state, from);
    }
    boolean another = !from.equals(state.id());
    Witness promising = witness.promising(asked.ballot(), another, asked.suspects());
    State promised = giveWay(state, asked.ballot(), another).with(promising);
    return Step.of(
        promised,
        new Send(
            from,
            promising.promise(
                asked.suspects(),
                state.timing(),
                state.mono(),
                state.age(),
                state.epoch() == null ? state.remembers() : state.informed())));
  }

  static Step accepted(State state, NodeId from, Accept asked) {
    if (!asked.base().equals(state.base())) {
      return elsewhere(state, from, asked.base());
    }
    if (!state.witness().acceptor().admits(asked.ballot())) {
      return reject(state, from);
    }
    boolean another = !from.equals(state.id());
    Proposal proposal = new Proposal(asked.ballot(), asked.epoch());
    State accepting = giveWay(state, asked.ballot(), another)
        .with(state.witness().accepting(proposal, another, state.mono()));
    return LeaseKeeper.boundBy(state, accepting)
        .then(now -> Step.of(now, new Send(from, new Accepted(asked.base(), asked.ballot()))));
  }

  /** Sends this epoch to a proposer in an earlier one. A proposer in a later epoch will send that epoch to this node. */
  private static Step elsewhere(State state, NodeId from, Epoch base) {
    EpochRecord epoch = state.epoch();
    return epoch != null && epoch.epoch().isAfter(base)
        ? Step.of(state, new Send(from, new Commit(epoch)))
        : Step.of(state);
  }

  private static Step reject(State state, NodeId from) {
    return Step.of(
        state,
        new Send(from, new Reject(state.base(), state.witness().acceptor().promised())));
  }

  /** Abandons this node's ballot in favour of a higher one of another node, and gives that one time to finish. */
  private static State giveWay(State state, Epoch ballot, boolean another) {
    ProposerState proposer = state.proposer().knowing(ballot.round());
    return state.with(
        another ? proposer.withdrawing(state.mono() + state.timing().stagger()) : proposer);
  }
}
