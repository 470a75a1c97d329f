package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Message.Accept;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Commit;
import io.supervised.engine.core.message.Message.Prepare;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.core.state.ProposerState;
import io.supervised.engine.core.state.VoterState;

/**
 * Implements the Paxos acceptor for the next epoch, which promises and accepts. A node that is in no epoch yet votes on the first
 * one.
 */
final class Voter {

  private Voter() {}

  static Step onPrepare(State state, NodeId from, Prepare request) {
    VoterState voterState = state.voterState();
    if (state.isElastic()
        && request.base().equals(Epoch.NONE)
        && ClusterBootstrap.isAdrift(state)) {
      return EpochInstaller.resign(
          state); // with its own list, it may be unable to see that a bootstrap has a quorum
    }
    if (!request.base().equals(state.base())) {
      return onOtherBase(state, from, request.base());
    }
    if (!voterState.acceptor().admits(request.ballot())) {
      return reject(state, from);
    }
    boolean another = !from.equals(state.id());
    VoterState promising = voterState.promising(request.ballot(), another, request.suspects());
    State promised = yieldTo(state, request.ballot(), another).with(promising);
    return Step.of(
        promised,
        new Send(
            from,
            promising.promise(
                request.suspects(),
                state.timing(),
                state.mono(),
                state.age(),
                state.epoch() == null ? state.hasEarlierData() : state.isInSync())));
  }

  static Step onAccept(State state, NodeId from, Accept request) {
    if (!request.base().equals(state.base())) {
      return onOtherBase(state, from, request.base());
    }
    if (!state.voterState().acceptor().admits(request.ballot())) {
      return reject(state, from);
    }
    boolean another = !from.equals(state.id());
    Proposal proposal = new Proposal(request.ballot(), request.epoch());
    State accepting = yieldTo(state, request.ballot(), another)
        .with(state.voterState().accepting(proposal, another, state.mono()));
    return LeaseKeeper.boundBy(state, accepting)
        .then(now -> Step.of(now, new Send(from, new Accepted(request.base(), request.ballot()))));
  }

  /** Sends this epoch to a proposer in an earlier one. A proposer in a later epoch will send that epoch to this node. */
  private static Step onOtherBase(State state, NodeId from, Epoch base) {
    EpochRecord epoch = state.epoch();
    return epoch != null && epoch.epoch().isAfter(base)
        ? Step.of(state, new Send(from, new Commit(epoch)))
        : Step.of(state);
  }

  private static Step reject(State state, NodeId from) {
    return Step.of(
        state,
        new Send(from, new Reject(state.base(), state.voterState().acceptor().promised())));
  }

  /** Abandons this node's ballot in favour of a higher one of another node, and gives that one time to finish. */
  private static State yieldTo(State state, Epoch ballot, boolean another) {
    ProposerState proposer = state.proposer().withHighestRound(ballot.round());
    return state.with(
        another ? proposer.withdrawing(state.mono() + state.timing().stagger()) : proposer);
  }
}
