package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.state.SegmentRoutes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Determines which members are in sync, which means that they have all acknowledged data. A member is in sync
 * once its data grid contains every live member, one of them is in sync, and it has verified its copy against theirs. The view
 * alone proves nothing, because it may be from before an eviction, and precedes the state transfer. The member stays in sync, because a write is acknowledged
 * only when all live members have it. Founders without earlier data are in sync from the start. If no member is in sync, they
 * wait for the {@link LastWriters}.
 *
 * <p>A member that is not in sync holds no segment and writes nothing, because its stale copy would resurrect terminated
 * children.
 */
final class RegistryCatchUp {

  private RegistryCatchUp() {}

  static Step onGridChanged(State state, Placement placement, GridView grid) {
    return Leader.assign(updateInSync(state.with(placement).with(grid)));
  }

  /** A later epoch may have other members. The renewal tells the leader at once. */
  static Step onCopyVerified(State state, Epoch epoch) {
    if (state.status() != State.MemberStatus.MEMBER || !state.isIn(epoch) || state.isInSync()) {
      return Step.of(state);
    }
    return LeaseKeeper.requestRenewal(updateInSync(state.withCopyVerifiedUpTo(epoch)))
        .then(Leader::assign);
  }

  /** Marks this node as in sync if it has caught up. */
  static State updateInSync(State state) {
    EpochRecord epoch = state.epoch();
    boolean now = epoch != null
        && !state.isInSync()
        && (epoch.isInSync(state.id())
            || (state.hasVerifiedCopy() && reachesAllData(state, epoch)));
    return now ? state.markInSync() : state;
  }

  /** Whether the data grid contains every live member, and no other node has more data than these. */
  static boolean reachesAllData(State state, EpochRecord epoch) {
    boolean anyInSync = false;
    for (NodeId id : epoch.ids()) {
      if (state.peers().isDead(id)) {
        continue;
      }
      boolean inGrid = epoch
          .member(id)
          .map(member -> state.grid().members().contains(member.data()))
          .orElse(false);
      if (!inGrid) {
        return false;
      }
      anyInSync |= isInSync(state, epoch, id);
      anyInSync |= holdsSegment(state, id); // against non-voters that never catch up
    }
    return anyInSync || awaited(state, epoch, withDeadMembers(state, epoch)).isEmpty();
  }

  /** Only voters receive the renewals in which members report being in sync. The others infer it from the leader's table. */
  private static boolean holdsSegment(State state, NodeId member) {
    SegmentRoutes routes = state.routes();
    return routes.versionIn(state.base()) > 0 && routes.holders().contains(member);
  }

  /**
   * Whether the process of a previous member is absent, and none of them has stayed. A member that has stayed has every write, whereas a process
   * that this node has not known may have been evicted too.
   *
   * @param previous the members when this node was last in sync
   */
  static boolean hasOutlivedWriters(State state, List<Member> previous) {
    List<NodeId> live = state.members().stream()
        .map(Member::id)
        .filter(id -> !state.peers().isDead(id))
        .toList();
    return previous.stream().map(Member::id).noneMatch(live::contains)
        && previous.stream()
            .anyMatch(before -> live.stream().noneMatch(id -> id.succeeds(before.id())));
  }

  static List<Address> awaitedGhosts(State state, EpochRecord epoch) {
    if (epoch.ids().stream()
        .anyMatch(id -> isInSync(state, epoch, id) || holdsSegment(state, id))) {
      return List.of();
    }
    return awaited(state, epoch, epoch.ghosts()).values().stream().distinct().toList();
  }

  /** Those of the former members that could have more data than the members. */
  private static Map<NodeId, Address> awaited(
      State state, EpochRecord epoch, Map<NodeId, Address> former) {
    if (state.acceptsLoss()) {
      return Map.of();
    }
    if (!LastWriters.areDispensable(state)) { // against stale copies after a death
      List<Member> live = epoch.members().stream()
          .filter(member -> !state.peers().isDead(member.id()))
          .toList();
      return LastWriters.missing(state, live, former);
    }
    Map<NodeId, Address> running = new TreeMap<>(former);
    running
        .entrySet()
        .removeIf(node -> MembershipWatcher.isGone(state, node.getKey(), node.getValue()));
    return Collections.unmodifiableMap(running);
  }

  /** The ghosts, and the dead members that the next epoch can add to them. */
  private static Map<NodeId, Address> withDeadMembers(State state, EpochRecord epoch) {
    Map<NodeId, Address> former = new TreeMap<>(epoch.ghosts());
    epoch.members().stream()
        .filter(member -> state.peers().isDead(member.id()))
        .forEach(member -> former.put(member.id(), member.address()));
    return former;
  }

  /** The node still compares its copy with those of the other members, which then follow it. */
  static Step onLossAccepted(State state) {
    return state.awaitedGhosts().isEmpty()
        ? Step.of(state)
        : Leader.assign(updateInSync(state.acceptingLoss()));
  }

  /**
   * Whether a departed member can be removed without losing data: a remaining member is in sync, no member remains, or no member
   * is in sync anyway. Until then the departed member waits, for a limited time.
   */
  static boolean canSpare(State state, EpochRecord epoch) {
    boolean anyInSync = false;
    boolean anyStays = false;
    for (NodeId id : epoch.ids()) {
      if (state.peers().isDead(id)) {
        continue;
      }
      boolean stays = !state.peers().hasDeparted(id);
      boolean inSync = isInSync(state, epoch, id);
      if (stays && inSync) {
        return true;
      }
      anyStays |= stays;
      anyInSync |= inSync;
    }
    return !anyStays || !anyInSync;
  }

  /** Whether this node knows that a member is in sync. */
  static boolean isInSync(State state, EpochRecord epoch, NodeId member) {
    return epoch.isInSync(member)
        || (member.equals(state.id()) ? state.isInSync() : state.peers().isInSync(member));
  }
}
