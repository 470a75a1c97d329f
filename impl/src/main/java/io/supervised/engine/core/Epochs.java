package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.Effect.MembersChanged;
import io.supervised.engine.core.Effect.NewLife;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Message.Reject;
import io.supervised.engine.core.Message.Report;
import io.supervised.engine.core.Message.Seek;
import io.supervised.engine.core.State.Standing;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles a decided epoch. A node installs the epoch if it has been a member without interruption, and begins a new incarnation
 * if it was evicted.
 *
 * <pre>{@code
 *  a member is dead or silent, or a node wants to join or leave  (MembershipWatcher)
 *       |
 *       |  Prepare                                                (Proposer, Voter)
 *       v
 *   PROMISED <----------------- higher ballot -------------------+
 *       |                                                        |
 *       |  Accept, once a quorum has promised, and nothing can   |
 *       |  run where the new epoch has no member                 |  (Quorum, Exclusion)
 *       v                                                        |
 *   ACCEPTED ----------------------------------------------------+
 *       |
 *       |  Commit, once a quorum has accepted
 *       v
 *   DECIDED --- where it has no member ---> a new incarnation, once all segments are closed
 *       |
 *       |  Report, by each member
 *       v
 *   IN FORCE: its leader grants segments until the next epoch is decided  (Leader)
 * }</pre>
 */
final class Epochs {

  private Epochs() {}

  static Step decided(State state, EpochRecord next) {
    State knowing = state.with(state.proposer().knowing(next.epoch().round()));
    if (state.isIn(next.epoch())) {
      return report(knowing); // the leader asks again
    }
    if (!next.epoch().isAfter(state.base())) {
      return state.setup().available() // against parts that never meet
          ? PartitionMerge.heardOfEarlier(knowing, next)
          : Step.of(knowing);
    }
    if (isSpokenFor(state, next)) { // against founders in a former cluster
      Epoch promised = state.witness().acceptor().promised();
      Reject reject = new Reject(Epoch.NONE, promised);
      return Step.of(knowing, new Send(next.epoch().leader(), reject)); // against ballots in vain
    }
    if (isStillMember(state, next)) {
      return install(knowing, next);
    }
    if (state.epoch() == null) {
      return Step.of(knowing);
    }
    Step evicted = LinkWatcher.evicted(knowing);
    return state.setup().available()
            && evicted.effects().isEmpty()
            && !state.peers().isDead(next.epoch().leader()) // against going over to the dead
        ? goOver(knowing, next)
        : evicted.then(Epochs::leftOut);
  }

  /**
   * Whether a bootstrap vote bars this node from the epoch. The vote asserted that the node is in no other epoch, and an earlier
   * decision that arrives late must not falsify that. Only the record that it voted for may be older than its last promise.
   */
  private static boolean isSpokenFor(State state, EpochRecord next) {
    Acceptor vote = state.witness().acceptor();
    Proposal accepted = vote.accepted();
    return state.epoch() == null
        && !state.setup().available()
        && vote.promised().isAfter(next.epoch())
        && !state.isWithinMargin(next.epoch())
        && (accepted == null || !accepted.epoch().epoch().equals(next.epoch()));
  }

  /**
   * Merges two partitions that both kept running: this node asks the one with the later epoch to admit it with all its segments.
   */
  private static Step goOver(State state, EpochRecord other) {
    Set<NodeId> asked = FormatLevels.of(other) >= LinkWatcher.LEVEL
        ? other.ids() // each of them must report that it reaches this node
        : Set.of(other.epoch().leader());
    Seek seek = new Seek(state.self(), false);
    return new Step(state, asked.stream().<Effect>map(id -> new Send(id, seek)).toList());
  }

  /** A delayed message from an evicted incarnation can cause a later epoch to list it again. That membership does not count. */
  private static boolean isStillMember(State state, EpochRecord next) {
    Epoch since = next.since(state.id());
    return since != null
        && (state.epoch() == null
            || state.setup().available()
            || !since.isAfter(state.base())); // against members that were left out in between
  }

  private static Step install(State state, EpochRecord next) {
    List<Member> before = state.announced();
    State installed = RegistryCatchUp.lookUp(state.installing(next));
    List<Member> gone = minus(before, next.members());
    List<Member> come = minus(next.members(), before);
    Step step = gone.isEmpty() && come.isEmpty()
        ? Step.of(installed)
        : Step.of(installed, new MembersChanged(next.members(), gone, come));
    return step.then(now -> Neighbourhood.joined(now, next))
        .then(LeaseKeeper::ask)
        .then(SegmentHolder::membershipAgreed)
        .then(Epochs::report);
  }

  /** Reports this node's grants to the leader of the epoch. */
  private static Step report(State state) {
    EpochRecord epoch = requireNonNull(state.epoch());
    NodeId leader = epoch.epoch().leader();
    Step step = Drainer.remind(state, leader); // before the leader can begin
    return step.then(now -> Step.of(
        now, new Send(leader, new Report(epoch.epoch(), now.holdings().claims(), now.informed()))));
  }

  private static Step leftOut(State state) {
    if (state.holdings().leaving() && state.holdings().runNothing()) {
      return Step.of(state.in(Standing.GONE));
    }
    return SegmentHolder.closeEverything(state.in(Standing.RESIGNING)).then(Epochs::beginNewLife);
  }

  /** Ends the current incarnation. Its grants are dropped once all segments have closed. */
  static Step resign(State state) {
    return leftOut(state);
  }

  static Step beginNewLife(State state) {
    if (state.standing() != Standing.RESIGNING
        || !state.holdings().runNothing()) { // against two lives at once
      return Step.of(state);
    }
    State reborn = state.reborn();
    return Step.of(reborn, new NewLife(reborn.id()));
  }

  private static List<Member> minus(List<Member> these, List<Member> those) {
    Set<NodeId> ids = new HashSet<>();
    those.forEach(member -> ids.add(member.id()));
    return these.stream().filter(member -> !ids.contains(member.id())).toList();
  }
}
