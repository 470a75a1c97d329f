package io.supervised.engine.core;

import java.util.Map;
import java.util.TreeMap;

/**
 * Determines which members are in sync ({@code informed}), which means that they have all acknowledged data. A member is in sync
 * once its data grid contains every live member, and one of them is in sync. It stays in sync, because a write is acknowledged
 * only when all live members have it. Founders without earlier data are in sync from the start.
 *
 * <p>A member that is not in sync holds no segment and writes nothing, because its stale copy would resurrect terminated
 * children.
 */
final class RegistryCatchUp {

  private RegistryCatchUp() {}

  static Step gridChanged(State state, Placement placement, GridView grid) {
    return Leader.assign(lookUp(state.with(placement).with(grid)));
  }

  /** Marks this node as in sync if it has caught up. */
  static State lookUp(State state) {
    EpochRecord epoch = state.epoch();
    boolean now = epoch != null
        && !state.informed()
        && (epoch.isInformed(state.id()) || hasCaughtUp(state, epoch));
    return now ? state.becomingInformed() : state;
  }

  private static boolean hasCaughtUp(State state, EpochRecord epoch) {
    boolean somebodyKnows = false;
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
      somebodyKnows |= knows(state, epoch, id);
      somebodyKnows |= holdsSegment(state, id); // against non-voters that never catch up
    }
    return somebodyKnows || areAllGone(state, epoch);
  }

  /** Only voters receive the renewals in which members report being in sync. The others infer it from the leader's table. */
  private static boolean holdsSegment(State state, NodeId member) {
    Routes routes = state.routes();
    return routes.versionIn(state.base()) > 0 && routes.holders().contains(member);
  }

  /** Whether no node remains that could have more data than the members. */
  private static boolean areAllGone(State state, EpochRecord epoch) {
    Map<NodeId, Address> former = new TreeMap<>(epoch.ghosts());
    epoch.members().stream()
        .filter(member -> state.peers().isDead(member.id()))
        .forEach(member -> former.put(member.id(), member.address()));
    return former.entrySet().stream()
        .allMatch(node -> MembershipWatcher.isGone(state, node.getKey(), node.getValue()));
  }

  /**
   * Whether a departed member can be removed without losing data: a remaining member is in sync, no member remains, or no member
   * is in sync anyway. Until then the departed member waits, for a limited time.
   */
  static boolean canSpare(State state, EpochRecord epoch) {
    boolean somebodyKnows = false;
    boolean somebodyStays = false;
    for (NodeId id : epoch.ids()) {
      if (state.peers().isDead(id)) {
        continue;
      }
      boolean stays = !state.peers().hasDeparted(id);
      boolean knows = knows(state, epoch, id);
      if (stays && knows) {
        return true;
      }
      somebodyStays |= stays;
      somebodyKnows |= knows;
    }
    return !somebodyStays || !somebodyKnows;
  }

  /** Whether this node knows that a member is in sync. */
  static boolean knows(State state, EpochRecord epoch, NodeId member) {
    return epoch.isInformed(member)
        || (member.equals(state.id()) ? state.informed() : state.peers().isInformed(member));
  }
}
