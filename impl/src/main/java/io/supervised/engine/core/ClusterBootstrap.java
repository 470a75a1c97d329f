package io.supervised.engine.core;

import io.supervised.engine.core.Effect.Refused;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Message.Commit;
import io.supervised.engine.core.Message.Elsewhere;
import io.supervised.engine.core.Message.Refuse;
import io.supervised.engine.core.Message.Seek;
import io.supervised.engine.core.Peers.Seeker;
import io.supervised.engine.core.State.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds an existing cluster, or bootstraps the first epoch.
 *
 * <p>A new node sends {@code Seek} to every reachable node, and a leader admits it. If there is no cluster, the new nodes
 * bootstrap one by a ballot in which they all vote: see {@link FoundingQuorum}.
 */
final class ClusterBootstrap {

  /** The number of leases for which a candidate waits for room in the cluster before it is refused. */
  private static final int CROWDED_FOR = 8;

  /** The same for a node with another host list, which may only depend on a host that is still joining. */
  private static final int OTHER_LIST_FOR = 2;

  private ClusterBootstrap() {}

  /** Lets a new node search for a cluster, or bootstrap one. */
  static Step tick(State state) {
    if (state.holdings().leaving()) {
      return Step.of(state.in(Standing.GONE));
    }
    return seek(state, false).then(ClusterBootstrap::found);
  }

  /** Lets a member that cannot expect another lease search for nodes with which to bootstrap again. */
  static Step adrift(State state) {
    if (state.standing() != Standing.MEMBER || !isAdrift(state)) { // against being adrift for ever
      return Step.of(state);
    }
    return seek(state, true)
        .then(now -> now.mono() - now.proposer().coveredSince() >= now.timing().renewEvery()
            ? Epochs.resign(now)
            : Step.of(now));
  }

  private static Step seek(State state, boolean adrift) {
    long now = state.mono();
    State looking = state.with(state.peers().seekingSince(now - state.timing().lease()));
    boolean covered = FoundingQuorum.suffice(looking, FoundingQuorum.candidates(looking), 0);
    long since = covered ? Math.min(now, state.proposer().coveredSince()) : Long.MAX_VALUE;
    looking = looking.with(looking.proposer().covered(since));
    if (now - state.proposer().lastSought() < state.timing().retry()
        || state.age() < state.timing().settling()) {
      return Step.of(looking);
    }
    List<Effect> calls = new ArrayList<>();
    for (Contact contact : state.peers().contacts().values()) {
      NodeId node = contact.node();
      if (node != null && !node.equals(state.id())) {
        calls.add(new Send(node, new Seek(state.self(), adrift)));
      }
    }
    return new Step(looking.with(looking.proposer().seeking(now)), calls);
  }

  /** Begins or continues the first ballot. */
  private static Step found(State state) {
    Ballot ballot = state.proposer().ballot();
    if (ballot != null && !isStale(state, ballot)) {
      return Proposer.insist(state);
    }
    long waited = state.mono() - state.proposer().coveredSince();
    boolean now = waited >= 0
        && state.mono() >= state.proposer().quietUntil()
        && waited >= rank(state) * state.timing().stagger();
    return now ? Proposer.begin(state) : Step.of(state);
  }

  /** Whether the observations behind the ballot may be outdated, or a voter that promised has stopped responding. */
  private static boolean isStale(State state, Ballot ballot) {
    long limit = ballot.collectsPromises() // against ballots on old news
        ? state.timing().vacantFor()
        : state.timing().lease();
    return state.mono() - ballot.begun() > limit;
  }

  static Step sought(State state, Seek seek) {
    EpochRecord epoch = state.epoch();
    NodeId from = seek.member().id();
    if (state.peers().isDead(from)) {
      return Step.of(state);
    }
    Peers recent = state.peers().seekingSince(state.mono() - state.timing().lease());
    State sought = state.with(recent.sought(seek.member(), seek.adrift(), state.mono()));
    if (epoch == null) {
      return Step.of(sought);
    }
    if (seek.adrift() && !epoch.has(from)) {
      return state.hasQuorum() ? Step.of(sought, new Send(from, new Elsewhere())) : Step.of(sought);
    }
    if (epoch.has(from)) {
      Peers lapsed =
          sought.peers().sayingLapsed(from, true, sought.mono()); // against hidden lapses
      return Step.of(sought.with(lapsed), new Send(from, new Commit(epoch)));
    }
    return state.leads() ? answer(sought, epoch, seek.member()) : Step.of(sought);
  }

  /** Resigns a member that cannot expect another lease, so that the cluster with quorum can admit it. */
  static Step elsewhere(State state) {
    return state.standing() == Standing.MEMBER && isAdrift(state)
        ? Epochs.resign(state)
        : Step.of(state);
  }

  /**
   * Refuses a candidate that cannot be admitted, unless the member with its name may be removed soon, such as its own previous
   * incarnation at the same address.
   */
  private static Step answer(State state, EpochRecord epoch, Member newcomer) {
    List<Member> staying = epoch.members().stream()
        .filter(member ->
            !member.address().equals(newcomer.address()) // against being refused for its own name
                && !state.peers().isDead(member.id())
                && !state.peers().isLeaving(member.id())
                && !MembershipWatcher.isSuspect(state, member.id()))
        .toList();
    return NextEpoch.objection(newcomer, staying)
        .or(() -> FormatLevels.objection(newcomer, epoch))
        .or(() -> isCrowded(state, newcomer, staying))
        .or(() -> hasWaited(state, newcomer, OTHER_LIST_FOR)
            ? HostListAdmission.objection(state, newcomer, staying)
            : Optional.empty())
        .map(reason -> Step.of(state, new Send(newcomer.id(), new Refuse(reason))))
        .orElseGet(() -> MembershipWatcher.tick(state));
  }

  /** Refuses only after a wait, because the candidate may replace a node at another address that is about to be evicted. */
  private static Optional<String> isCrowded(State state, Member newcomer, List<Member> staying) {

    Hosts hosts = state.setup().hosts();
    return hasWaited(state, newcomer, CROWDED_FOR) && !NextEpoch.hasRoom(state, newcomer, staying)
        ? Optional.of("supervised.quorum.size is " + hosts.quorum() + ", which is enough for "
            + hosts.most() + " nodes, and the cluster already has that many")
        : Optional.empty();
  }

  private static boolean hasWaited(State state, Member newcomer, int leases) {
    Seeker seeker = state.peers().seekers().get(newcomer.id());
    return seeker != null
        && state.mono() - seeker.first() > leases * state.timing().lease();
  }

  static Step refused(State state, Refuse refusal) {
    return state.standing() == Standing.FRESH
        ? Step.of(state, new Refused(refusal.reason()))
        : Step.of(state);
  }

  /** The position of a new node in the order in which nodes begin a ballot. */
  static int rank(State state) {
    if (state.setup().hosts().hasDatabase()) {
      return 0; // the database has chosen one founder
    }
    return List.copyOf(FoundingQuorum.holders(state, FoundingQuorum.candidates(state)))
        .indexOf(state.id());
  }

  /**
   * Whether no lease can be expected: too many voters are dead, too few hosts respond, or the lease has been missing for a long
   * time.
   */
  static boolean isAdrift(State state) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || state.lease().inForce()) {
      return false;
    }
    List<NodeId> witnesses = state.witnesses();
    Set<NodeId> living =
        witnesses.stream().filter(id -> !state.peers().isDead(id)).collect(Collectors.toSet());
    return 2 * living.size() < witnesses.size()
        || !HostLists.blockBootstrap(state, epoch, living)
        || Exclusion.needsSilentMembers(state)
        || state.mono() - LeaseKeeper.missingSince(state) > state.timing().adriftAfter();
  }
}
