package io.supervised.engine.core;

import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.Ballot;
import io.supervised.engine.core.state.Ballot.Promised;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides which members an epoch may evict: dead, departed or fenced ones. A member is fenced once enough voters have promised
 * not to renew its lease, and the leases that they granted have expired.
 */
final class EvictionPolicy {

  private EvictionPolicy() {}

  /** Whether every voter that did not answer, and every suspect, may be evicted. */
  static boolean isSafe(State state, Ballot ballot) {
    if (state.epoch() == null || state.config().available()) {
      return true;
    }
    for (NodeId voter : state.voters()) {
      if (!ballot.promises().containsKey(voter)
          && !isDeadOrFenced(state, ballot, voter)) { // against voters missing without proof
        return false;
      }
    }
    for (NodeId suspect : ballot.suspects()) {
      if (!isBack(state, ballot, suspect) && !isDeadOrFenced(state, ballot, suspect)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the ballot would evict members without which no node can have a lease. Nothing could fail over, and their return
   * would need a new bootstrap.
   */
  static boolean isFutile(State state, Ballot ballot) {
    return needsOthers(state, id -> id.equals(state.id()) || !removes(state, ballot, id));
  }

  /** Whether this voter is in contact with a majority of the voters, but with too few hosts for a lease. */
  static boolean needsSilentMembers(State state) {
    long responsive = state.voters().stream()
        .filter(id -> !state.peers().isDead(id) && isResponsive(state, id))
        .count();
    return state.isVoter(state.id())
        && 2 * responsive > state.voters().size()
        && needsOthers(state, id -> isResponsive(state, id));
  }

  /** Whether the living members occupy enough hosts for a lease, and the selected ones do not. */
  private static boolean needsOthers(State state, Predicate<NodeId> selected) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || state.config().available()) {
      return false;
    }
    List<NodeId> living = epoch.ids().stream()
        .filter(id -> !state.peers().isDead(id) && !hasLeft(state, id))
        .toList();
    return HostListTracker.blockBootstrap(state, epoch, living)
        && !HostListTracker.blockBootstrap(
            state, epoch, living.stream().filter(selected).toList());
  }

  private static boolean isResponsive(State state, NodeId member) {
    return member.equals(state.id()) || state.mono() < MembershipWatcher.silentSince(state, member);
  }

  /** Whether the new epoch removes this member of the base. */
  static boolean removes(State state, Ballot ballot, NodeId member) {
    return state.peers().isDead(member)
        || hasLeft(state, member)
        || (ballot.suspects().contains(member) && !isBack(state, ballot, member));
  }

  /** Whether the member is leaving, has released all segments, and has no data that would be lost with it. */
  static boolean hasLeft(State state, NodeId member) {
    EpochRecord epoch = state.epoch();
    return epoch != null
        && state.peers().hasDeparted(member)
        && RegistryCatchUp.canSpare(state, epoch);
  }

  /** Whether a suspect has shown that it is alive: a voter by its promise, any other member by its messages. */
  private static boolean isBack(State state, Ballot ballot, NodeId suspect) {
    return state.isVoter(suspect)
        ? ballot.promises().containsKey(suspect)
        : !MembershipWatcher.isSuspect(state, suspect) || sharesLapse(state, suspect);
  }

  /** A responsive member is not at fault for lacking a lease that this voter lacks too, and the next epoch may need it as a voter. */
  private static boolean sharesLapse(State state, NodeId suspect) {
    return !state.lease().inForce() && isResponsive(state, suspect);
  }

  private static boolean isDeadOrFenced(State state, Ballot ballot, NodeId member) {
    // Invariant S2: a member keeps its segments while it may have a lease.
    return state.peers().isDead(member)
        || (ballot.suspects().contains(member)
            && isFenced(state, ballot, member)); // against silence taken for death
  }

  /** Half of the voters suffice, because a lease needs more than the other half. */
  private static boolean isFenced(State state, Ballot ballot, NodeId member) {
    int waited = 0;
    for (Map.Entry<NodeId, Promised> promise : ballot.promises().entrySet()) {
      if (state.isVoter(promise.getKey()) && hasWaited(state, promise.getValue(), member)) {
        waited++;
      }
    }
    return 2 * waited >= state.voters().size(); // against suspects with a lease from others
  }

  private static boolean hasWaited(State state, Promised promised, NodeId member) {
    Long wait = promised.promise().waits().get(member);
    return wait != null
        && promised.at() + state.timing().stretched(wait)
            <= state.mono(); // against suspects with a lease
  }
}
