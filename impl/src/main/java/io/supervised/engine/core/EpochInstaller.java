package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.core.message.Effect.NewIncarnation;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.message.Message.Report;
import io.supervised.engine.core.message.Message.Seek;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.core.state.Acceptor;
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
 *       |  run where the new epoch has no member                 |  (Quorum, EvictionPolicy)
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
final class EpochInstaller {

  private EpochInstaller() {}

  static Step onDecided(State state, EpochRecord next) {
    State updated = state.with(state.proposer().withHighestRound(next.epoch().round()));
    if (state.isIn(next.epoch())) {
      return report(updated); // the leader asks again
    }
    if (!next.epoch().isAfter(state.base())) {
      return state.config().available() // against partitions that never merge
          ? PartitionMerge.onEarlierEpoch(updated, next)
          : Step.of(updated);
    }
    if (isBarredByVote(state, next)) { // against founders in a previous cluster
      Epoch promised = state.voterState().acceptor().promised();
      Reject reject = new Reject(Epoch.NONE, promised);
      return Step.of(updated, new Send(next.epoch().leader(), reject)); // against futile ballots
    }
    if (isStillMember(state, next)) {
      return install(updated, next);
    }
    if (state.epoch() == null) {
      return Step.of(updated);
    }
    Step evicted = LinkWatcher.onEvicted(updated);
    return state.config().available()
            && evicted.effects().isEmpty()
            && !state.peers().isDead(next.epoch().leader()) // against merging with a dead leader
        ? requestMerge(updated, next)
        : evicted.then(EpochInstaller::resign);
  }

  /**
   * Whether a bootstrap vote bars this node from the epoch. The vote asserted that the node is in no other epoch, and an earlier
   * decision that arrives late must not falsify that. Only the record that it voted for may be older than its last promise.
   */
  private static boolean isBarredByVote(State state, EpochRecord next) {
    Acceptor vote = state.voterState().acceptor();
    Proposal accepted = vote.accepted();
    return state.epoch() == null
        && !state.config().available()
        && vote.promised().isAfter(next.epoch())
        && !state.isWithinMargin(next.epoch())
        && (accepted == null || !accepted.epoch().epoch().equals(next.epoch()));
  }

  /**
   * Merges two partitions that both kept running: this node asks the one with the later epoch to admit it with all its segments.
   */
  private static Step requestMerge(State state, EpochRecord other) {
    Set<NodeId> asked = FormatLevels.of(other) >= LinkWatcher.LEVEL
        ? other.ids() // each of them must report that it reaches this node
        : Set.of(other.epoch().leader());
    return Step.sending(state, asked, new Seek(state.self(), false));
  }

  /** A delayed message from an evicted incarnation can cause a later epoch to list it again. That membership does not count. */
  private static boolean isStillMember(State state, EpochRecord next) {
    Epoch since = next.since(state.id());
    return since != null
        && (state.epoch() == null
            || state.config().available()
            || !since.isAfter(state.base())); // against members that were evicted in between
  }

  private static Step install(State state, EpochRecord next) {
    // Invariant S9: the events are the difference between two decided epochs.
    List<Member> before = state.announced();
    State installed = RegistryCatchUp.updateInSync(state.installing(next));
    List<Member> removed = minus(before, next.members());
    List<Member> added = minus(next.members(), before);
    Step step = removed.isEmpty() && added.isEmpty()
        ? Step.of(installed)
        : Step.of(
            installed, new MembersChanged(next.epoch().round(), next.members(), removed, added));
    return step.then(now -> AddressExchange.onEpochInstalled(now, next))
        .then(LeaseKeeper::requestRenewal)
        .then(SegmentHolder::onEpochInstalled)
        .then(EpochInstaller::report);
  }

  /** Reports this node's grants to the leader of the epoch. */
  private static Step report(State state) {
    EpochRecord epoch = requireNonNull(state.epoch());
    NodeId leader = epoch.epoch().leader();
    Step step = Drainer.remind(state, leader); // before the leader can begin
    return step.then(now -> Step.of(
        now,
        new Send(leader, new Report(epoch.epoch(), now.heldSegments().claims(), now.isInSync()))));
  }

  /** Ends the current incarnation. Its grants are dropped, without a release, once all segments have closed. */
  static Step resign(State state) {
    if (state.heldSegments().leaving() && state.heldSegments().runsNothing()) {
      return Step.of(state.in(MemberStatus.GONE));
    }
    return SegmentHolder.reconcile(state.in(MemberStatus.RESIGNING))
        .then(EpochInstaller::beginNewIncarnation);
  }

  static Step beginNewIncarnation(State state) {
    if (state.status() != MemberStatus.RESIGNING
        || !state.heldSegments().runsNothing()) { // against overlapping incarnations
      return Step.of(state);
    }
    State next = state.nextIncarnation();
    return Step.of(next, new NewIncarnation(next.id()));
  }

  private static List<Member> minus(List<Member> these, List<Member> those) {
    Set<NodeId> ids = new HashSet<>();
    those.forEach(member -> ids.add(member.id()));
    return these.stream().filter(member -> !ids.contains(member.id())).toList();
  }
}
