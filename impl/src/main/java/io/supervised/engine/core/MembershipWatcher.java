package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.Contact;
import io.supervised.engine.core.state.PeerObservations;
import io.supervised.engine.core.state.PeerObservations.Candidate;
import io.supervised.engine.core.state.Timing;
import io.supervised.engine.core.state.VoterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Monitors the members, and starts a ballot when a new epoch is needed: a member has died, is unresponsive, has no lease or has
 * departed; a node asks to join; or a ballot is stuck.
 *
 * <p>The leader begins if it is responsive, otherwise the oldest voter. Each further voter begins a little later, in case the
 * earlier ones fail.
 */
final class MembershipWatcher {

  /** Far in the future, with room for small additions without overflow. */
  private static final long NEVER = Long.MAX_VALUE / 2;

  private MembershipWatcher() {}

  /** Handles a connection that this incarnation answered, which proves any previous incarnation at the address dead. */
  static Step onConnected(State state, Address address, NodeId node) {
    PeerObservations peers = state.peers().withContact(address, new Contact(node, state.now()));
    State connected =
        state.with(isHung(state, address, node) ? peers : peers.withLastSeen(node, state.mono()));
    NodeId before = state.peers().at(address);
    return before == null || before.equals(node)
        ? Step.of(connected)
        : onProvedDead(connected, before);
  }

  /**
   * Whether no message has arrived from the node since it last answered a connection: its protocol hangs, but its network layer
   * works.
   */
  private static boolean isHung(State state, Address address, NodeId node) {
    Contact last = state.peers().contacts().get(address);
    return last != null
        && node.equals(last.node())
        && state.peers().lastSeenAt(node) <= last.since().mono();
  }

  /** Handles a refused connection, which proves dead the incarnation that was found at the address before the attempt began. */
  static Step onRefused(State state, Address address, Time begun) {
    Contact before = state.peers().contacts().get(address);
    if (before != null && before.since().mono() >= begun.mono()) { // against stale refusals
      return Step.of(state);
    }
    State vacant = state.with(state.peers().withContact(address, vacancy(state, address, begun)));
    NodeId gone = before == null ? null : before.node();
    return gone == null ? Step.of(vacant) : onProvedDead(vacant, gone);
  }

  static Step onForeign(State state, Address address, Time begun) {
    return Step.of(state.with(state.peers().withContact(address, vacancy(state, address, begun))));
  }

  private static Contact vacancy(State state, Address address, Time begun) {
    Contact before = state.peers().contacts().get(address);
    return new Contact(
        null,
        begun,
        before != null && BootstrapQuorum.isVacant(state, before, 0)
            ? before.vacantSince()
            : state.mono());
  }

  /** Handles the proof that an incarnation has ended. */
  static Step onProvedDead(State state, NodeId dead) {
    if (dead.equals(state.id())) {
      return Step.of(state);
    }
    return Leader.assign(state.with(state.peers().withDead(dead, state.mono())))
        .then(now -> now.status() == State.MemberStatus.MEMBER ? tick(now) : Step.of(now));
  }

  /**
   * Whether an evicted node is proved dead by what was found at its address since. A process that has only begun a new
   * incarnation still has its data, so it counts until that incarnation is a member.
   */
  static boolean isGone(State state, NodeId ghost, Address address) {
    Contact contact = state.peers().contacts().get(address);
    NodeId found = contact == null ? null : contact.node();
    if (found != null && found.succeeds(ghost)) { // against ghosts with a new incarnation
      EpochRecord epoch = state.epoch();
      return (epoch != null && epoch.has(found) && !state.peers().isDead(found))
          || isGone(state, found, address);
    }
    return state.peers().isDead(ghost)
        || DatabaseArbitration.isUnregistered(state, ghost)
        || address.equals(state.self().address())
        || (contact != null
            && !ghost.equals(contact.node())
            && contact.since().mono() >= state.voterState().installedAt());
  }

  /**
   * The time of last contact with which a member enters the next epoch. A voter remembers silence across epochs, or successive
   * epochs of a leader that reaches all members would prolong a partial partition. Every member gets two renewal intervals to
   * respond.
   */
  static long lastSeenInNextEpoch(State state, NodeId member) {
    EpochRecord before = state.epoch();
    boolean expected = before != null && before.has(member) && state.isVoter(state.id());
    if (!expected) { // against forgotten silence
      return state.mono();
    }
    Timing timing = state.timing();
    return Math.max(
        state.peers().lastSeenAt(member),
        state.mono() - timing.silentAfter() + 2 * timing.renewEvery());
  }

  /** Whether a ballot is in progress or needed. */
  static boolean isDue(State state) {
    EpochRecord epoch = state.epoch();
    return epoch != null
        && state.isVoter(state.id())
        && (state.proposer().ballot() != null || state.mono() >= neededSince(state, epoch));
  }

  /** Begins a ballot if one is needed and it is this node's turn. */
  static Step tick(State state) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || !state.isVoter(state.id())) {
      return Step.of(state);
    }
    if (state.proposer().ballot() != null) {
      return Proposer.retry(state);
    }
    long waited = state.mono() - neededSince(state, epoch);
    boolean now = waited >= 0
        && state.mono() >= state.proposer().backoffUntil()
        && waited >= rank(state) * state.timing().stagger()
        && (waited >= state.timing().linkSilentAfter()
            || !LinkWatcher.isAtFault(state)); // against evictions by the faulty voter
    return now ? Proposer.begin(state) : Step.of(state);
  }

  /** Since when a new epoch is needed; far in the future if it is not. */
  private static long neededSince(State state, EpochRecord epoch) {
    long since = NEVER;
    for (NodeId id : epoch.ids()) {
      since = Math.min(since, isOutSince(state, id));
    }
    since = Math.min(since, isStuckSince(state));
    return Math.min(since, isAwaitedSince(state, epoch));
  }

  /**
   * Since when a candidate that this leader can admit has been waiting. An inadmissible one, such as a node whose previous
   * incarnation is still a member, must not trigger a series of epochs, because each gives its members more time to respond.
   */
  private static long isAwaitedSince(State state, EpochRecord epoch) {
    if (!state.leads() || state.peers().candidates().isEmpty() || !canAdmit(state, epoch)) {
      return NEVER;
    }
    return joiners(state).stream()
        .filter(candidate -> NextEpoch.canJoin(
            state, candidate.member(), state.members())) // against epochs that admit no node
        .mapToLong(Candidate::first)
        .min()
        .orElse(NEVER);
  }

  /** Since when the member has been dead or departed, or has been silent or without a lease for too long. */
  private static long isOutSince(State state, NodeId id) {
    PeerObservations peers = state.peers();
    Long died = peers.dead().get(id);
    if (died != null) {
      return died;
    }
    long since = NEVER;
    if (EvictionPolicy.hasLeft(state, id) && !state.voters().equals(List.of(id))) {
      since = peers.leaving().getOrDefault(id, since);
    }
    return isSuspect(state, id) ? Math.min(since, suspectSince(state, id)) : since;
  }

  /** Since when an accepted proposal has been overdue, or this node has lacked a lease for no visible reason. */
  private static long isStuckSince(State state) {
    Timing timing = state.timing();
    VoterState voterState = state.voterState();
    long since = NEVER;
    if (voterState.hasAccepted()) {
      since = Math.min(since, voterState.acceptedAt() + timing.acceptTimeout());
    }
    if (!state.lease().inForce()) {
      since = Math.min(since, LeaseKeeper.missingSince(state) + 2 * timing.lease());
    }
    return since <= state.mono() ? since : NEVER;
  }

  /** The members that are not proved dead, but may have to be evicted. */
  static Set<NodeId> suspects(State state) {
    Set<NodeId> suspects = new TreeSet<>();
    EpochRecord epoch = state.epoch();
    if (epoch != null) {
      epoch.ids().stream()
          .filter(id -> !state.peers().isDead(id) && isSuspect(state, id))
          .forEach(suspects::add);
    }
    return suspects;
  }

  static boolean isSuspect(State state, NodeId id) {
    return !id.equals(state.id()) && state.mono() >= suspectSince(state, id);
  }

  static long silentSince(State state, NodeId id) {
    return state.peers().lastSeenAt(id) + state.timing().silentAfter();
  }

  private static long suspectSince(State state, NodeId id) {
    // Invariant L2: a short pause makes no member a suspect.
    long silent = silentSince(state, id);
    Long lapsed = state.peers().lapsed().get(id);
    return lapsed == null ? silent : Math.min(silent, lapsed + state.timing().lease());
  }

  /**
   * This node's position in the order in which voters begin a ballot: the leader, then by age, and leaving voters last. Dead and
   * suspected voters do not count.
   */
  static int rank(State state) {
    EpochRecord epoch = state.epoch();
    if (epoch == null) {
      return ClusterBootstrap.rank(state);
    }
    List<NodeId> order = new ArrayList<>(state.voters());
    NodeId leader = epoch.epoch().leader();
    if (order.remove(leader)) {
      order.add(0, leader);
    }
    order.removeIf(id -> state.peers().isDead(id) || isSuspect(state, id));
    List<NodeId> leavers = order.stream().filter(state.peers()::isLeaving).toList();
    order.removeAll(leavers);
    order.addAll(leavers);
    return Math.max(0, order.indexOf(state.id()));
  }

  /** The non-members that have recently asked for admission. */
  static List<Candidate> joiners(State state) {
    EpochRecord epoch = state.epoch();
    long earliest = state.mono() - state.timing().lease() / 2;
    return state.peers().candidates().values().stream()
        .filter(candidate -> !candidate.adrift()
            && (epoch == null || !epoch.has(candidate.member().id()))
            && candidate.last() >= earliest
            && !state.peers().isDead(candidate.member().id()))
        .toList();
  }

  /**
   * Whether a candidate can be admitted immediately: a ballot that waits for a member would block all other changes. An admission
   * would also abort the ballot with which another voter resolves a partial partition.
   */
  private static boolean canAdmit(State state, EpochRecord epoch) {
    long earliest = state.mono() - 2 * state.timing().renewEvery();
    return state.isLeasedFor(0)
        && !state.voterState().isFencing(state.timing(), state.mono()) // against aborted evictions
        && epoch.ids().stream()
            .allMatch(id -> id.equals(state.id()) || state.peers().lastSeenAt(id) >= earliest);
  }
}
