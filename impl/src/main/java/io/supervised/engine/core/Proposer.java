package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Accept;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Commit;
import io.supervised.engine.core.message.Message.Prepare;
import io.supervised.engine.core.message.Message.Promise;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.state.Ballot;
import io.supervised.engine.core.state.ProposerState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs a voter's ballot for the next epoch. It collects promises, ensures that the members to be removed cannot run children, has
 * the record accepted, and announces the decision.
 */
final class Proposer {

  private Proposer() {}

  /** Begins a ballot higher than all known ones, based on the current view of the members. */
  static Step begin(State state) {
    ProposerState proposer = state.proposer();
    long promised = state.voterState().acceptor().promised().round();
    // Invariant S4: tokens begin with the round, which increases with each epoch.
    long known = Math.max(proposer.highestRound(), promised); // against rounds used twice
    long round = 1 + Math.max(state.base().round(), known);
    if (state.epoch() == null) {
      round = Math.max(round, state.now().wall()); // against rounds of a previous cluster
    }
    Ballot ballot = new Ballot(
        new Epoch(round, state.id()),
        state.base(),
        Set.copyOf(deadMembers(state)),
        state.isLeasedFor(0) // against survivors without a lease
            && !state.voterState().promisedOther(), // against survivors bound to another
        Set.copyOf(MembershipWatcher.suspects(state)),
        needsTieBreaker(state),
        Map.of(),
        null,
        Set.of(),
        state.mono(),
        state.mono());
    return sendRequests(state.with(proposer.beginning(ballot)));
  }

  static Step onPromise(State state, NodeId from, Promise promise) {
    Ballot ballot = state.proposer().ballot();
    if (ballot == null || !ballot.number().equals(promise.ballot()) || !ballot.collectsPromises()) {
      return Step.of(state);
    }
    return advance(
        state.with(state.proposer().with(ballot.promisedBy(from, promise, state.mono()))));
  }

  static Step onAccepted(State state, NodeId from, Accepted accepted) {
    Ballot ballot = state.proposer().ballot();
    if (ballot == null || !ballot.number().equals(accepted.ballot()) || ballot.collectsPromises()) {
      return Step.of(state);
    }
    return advance(state.with(state.proposer().with(ballot.acceptedBy(from))));
  }

  /** Backs off because a higher ballot is in progress. Younger nodes wait longer. */
  static Step onReject(State state, Reject reject) {
    ProposerState updated = state.proposer().withHighestRound(reject.promised().round());
    Ballot ballot = updated.ballot();
    if (ballot == null
        || !ballot.base().equals(reject.base())
        || !reject.promised().isAfter(ballot.number())) {
      return Step.of(state.with(updated));
    }
    long backoff =
        state.timing().retry() + MembershipWatcher.rank(state) * state.timing().stagger();
    return Step.of(state.with(updated.withdrawing(state.mono() + backoff)));
  }

  /** Advances the ballot as far as the replies allow. */
  static Step advance(State state) {
    Ballot ballot = state.proposer().ballot();
    if (ballot == null || !Quorum.isReached(state, ballot, ballot.answered())) {
      return Step.of(state);
    }
    EpochRecord value = ballot.value();
    if (value != null) {
      return decide(state, value);
    }
    if (!EvictionPolicy.isSafe(state, ballot) || EvictionPolicy.isFutile(state, ballot)) {
      return Step.of(state);
    }
    EpochRecord proposed = ballot
        .binding()
        .filter(binding -> binding.generation().equals(state.claim().generation()))
        .filter(binding -> state.epoch() != null
            || BootstrapQuorum.mayTakeEffect(
                ballot, binding)) // against epochs that cannot take effect
        .orElseGet(() -> NextEpoch.compose(state, ballot));
    return sendRequests(state.with(state.proposer().with(ballot.proposing(proposed))));
  }

  /** Resends unanswered requests, or restarts the ballot if more failures are known than when it began. */
  static Step retry(State state) {
    Ballot ballot = state.proposer().ballot();
    if (ballot == null) {
      return Step.of(state);
    }
    if (hasNewFailures(state, ballot)) {
      return begin(state);
    }
    Step sent = state.mono() - ballot.lastRequested() >= state.timing().retry()
        ? sendRequests(state)
        : Step.of(state);
    return sent.then(Proposer::advance);
  }

  /** Whether a node that has not answered was found dead or silent after the ballot began. */
  private static boolean hasNewFailures(State state, Ballot ballot) {
    EpochRecord base = state.epoch();
    Set<NodeId> missing = new TreeSet<>(base == null ? founders(state, ballot) : base.ids());
    missing.removeAll(ballot.answered());
    missing.removeAll(ballot.deadBefore());
    return missing.stream()
        .anyMatch(id -> state.peers().isDead(id)
            || (ballot.collectsPromises()
                && !ballot.suspects().contains(id)
                && MembershipWatcher.isSuspect(state, id)));
  }

  private static Step sendRequests(State state) {
    Ballot ballot = state.proposer().ballot();
    if (ballot == null) {
      return Step.of(state);
    }
    EpochRecord value = ballot.value();
    Message request = value == null
        ? new Prepare(ballot.base(), ballot.number(), ballot.suspects())
        : new Accept(ballot.base(), ballot.number(), value);
    Set<NodeId> awaited = voters(state, ballot);
    awaited.removeAll(ballot.answered());
    State sent = state.with(state.proposer().with(ballot.withLastRequested(state.mono())));
    return Step.sending(sent, awaited, request);
  }

  private static Set<NodeId> voters(State state, Ballot ballot) {
    EpochRecord base = state.epoch();
    Set<NodeId> voters =
        new LinkedHashSet<>(base == null ? founders(state, ballot) : state.voters());
    voters.removeIf(state.peers()::isDead);
    if (ballot.withTieBreaker()) {
      voters.add(NodeId.TIE_BREAKER);
    }
    return voters;
  }

  private static Set<NodeId> founders(State state, Ballot ballot) {
    return ballot.collectsPromises()
        ? BootstrapQuorum.candidates(state)
        : ballot.promises().keySet();
  }

  private static boolean needsTieBreaker(State state) {
    EpochRecord base = state.epoch();
    if (base == null || !state.config().tieBreaker()) {
      return false;
    }
    List<NodeId> voters = state.voters();
    long able = voters.stream()
        .filter(id -> !state.peers().isDead(id) && !MembershipWatcher.isSuspect(state, id))
        .count();
    return 2 * able == voters.size();
  }

  private static List<NodeId> deadMembers(State state) {
    return state.members().stream()
        .map(Member::id)
        .filter(state.peers()::isDead)
        .toList();
  }

  private static Step decide(State state, EpochRecord decided) {
    Set<NodeId> recipients = new LinkedHashSet<>(decided.ids());
    EpochRecord base = state.epoch();
    if (base != null) {
      recipients.addAll(base.ids());
    }
    recipients.remove(state.id());
    return announceRemoval(state, decided)
        .then(now -> Step.sending(now, recipients, new Commit(decided)))
        .then(now -> EpochInstaller.onDecided(now, decided));
  }

  /** Precedes the commit, so that the members know the reason when they report a departure. Only the author of a record knows it. */
  private static Step announceRemoval(State state, EpochRecord decided) {
    EpochRecord base = state.epoch();
    if (base == null
        || !decided.epoch().leader().equals(state.id())
        || decided.ids().containsAll(base.ids())) {
      return Step.of(state);
    }
    Set<NodeId> left = new TreeSet<>();
    Set<NodeId> failed = new TreeSet<>();
    base.ids().stream()
        .filter(id -> !decided.has(id))
        .forEach(id -> (state.peers().hasDeparted(id) ? left : failed).add(id));
    List<NodeId> recipients =
        decided.ids().stream().filter(id -> !id.equals(state.id())).toList();
    return Step.of(
        state, new Effect.AnnounceRemoval(new Message.Removed(left, failed), recipients));
  }
}
