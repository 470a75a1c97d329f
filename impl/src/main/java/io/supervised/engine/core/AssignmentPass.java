package io.supervised.engine.core;

import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.state.Assignment.Entry;
import io.supervised.engine.core.state.Assignment.Stage;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.MoveSlots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One pass of the leader over its table. */
final class AssignmentPass {

  private final State state;
  private final EpochRecord epoch;
  private final MoveLimits limits;
  private final SortedMap<Integer, Entry> table;
  private final Map<NodeId, SortedMap<Integer, Long>> grants = new TreeMap<>();
  private final Map<NodeId, SortedMap<Integer, GrantId>> moves = new TreeMap<>();
  private final Map<Integer, NodeId> destinations;
  private final Map<NodeId, Long> running = new HashMap<>();
  private MoveSlots inFlight;
  private long lastGrant;

  AssignmentPass(State state, EpochRecord epoch) {
    this.state = state;
    this.epoch = epoch;
    this.limits = state.config().limits();
    this.table = new TreeMap<>(state.assignment().table());
    this.destinations = SegmentDestinations.of(state, state.members()).wanted();
    for (Entry entry : table.values()) {
      if (entry.stage() == Stage.HELD) {
        running.merge(entry.holder(), 1L, Long::sum);
      }
    }
    this.inFlight = state.assignment().moves().at(state.mono());
    this.lastGrant = state.assignment().lastGrant();
  }

  Step run() {
    // Invariant L1: each pass grants the segments that have no live holder.
    table.values().removeIf(entry -> state.peers().isDead(entry.holder()));
    destinations.forEach(this::place);
    grantTheRest();
    return new Step(
        state.with(state.assignment().with(table, lastGrant).with(inFlight)),
        Leader.commands(epoch.epoch(), moves, grants));
  }

  private void place(int segment, NodeId wanted) {
    Entry entry = table.get(segment);
    if (entry == null) {
      grantIfInSync(segment, wanted);
    } else if (!entry.holder().equals(wanted)
        && entry.stage() != Stage.MOVING
        && canTake(wanted)
        && (isDue(entry.holder(), wanted)
            || (SegmentDestinations.isMisplaced(state, segment, entry.holder())
                && isGridSettled()))) {
      // Invariant L2: a segment moves only if its destination has changed.
      move(segment, entry);
    }
  }

  private void grantIfInSync(int segment, NodeId to) {
    // Invariant S1: only a node with all acknowledged entries receives a segment.
    if (isInSync(to)) {
      grant(segment, to);
    }
  }

  /**
   * Grants unheld segments without waiting for their destination to catch up, and to a draining member if no other can take them.
   * Held segments do wait, because they would otherwise move twice.
   */
  private void grantTheRest() {
    List<Member> inSync = new ArrayList<>();
    boolean anyDrains = false;
    for (Member member : state.members()) {
      if (isInSync(member.id())) {
        inSync.add(member);
        anyDrains |= state.isDraining(member.id());
      }
    }
    if ((inSync.size() == state.members().size() || catchUpTogether()) && !anyDrains) {
      return;
    }
    SegmentDestinations now = SegmentDestinations.of(state, inSync);
    now.wanted().forEach(this::grantIfFree);
    now.lastResort().forEach(this::grantIfFree); // against unassigned segments
  }

  /** If no member began the epoch in sync, all catch up with the same view of the data grid. The first one must not get every segment. */
  private boolean catchUpTogether() {
    return epoch.ids().stream().noneMatch(epoch::isInSync);
  }

  private void grantIfFree(int segment, NodeId to) {
    if (!table.containsKey(segment)) {
      grant(segment, to);
    }
  }

  private void grant(int segment, NodeId to) {
    lastGrant++;
    GrantId grant = new GrantId(epoch.epoch(), lastGrant);
    table.put(segment, new Entry(to, grant, Stage.GRANTED));
    grants.computeIfAbsent(to, none -> new TreeMap<>()).put(segment, lastGrant);
  }

  private void move(int segment, Entry entry) {
    table.put(segment, entry.in(Stage.MOVING));
    moves.computeIfAbsent(entry.holder(), none -> new TreeMap<>()).put(segment, entry.grant());
    if (!state.isLeaving(entry.holder())) {
      inFlight = inFlight.begun(segment, state.mono() + limits.timeout());
    }
  }

  /** Whether the node is in sync, and may therefore receive segments. */
  private boolean isInSync(NodeId node) {
    return RegistryCatchUp.isInSync(state, epoch, node);
  }

  /** Whether the node is ready enough to justify stopping a segment that runs elsewhere: in sync and in recent contact. */
  private boolean canTake(NodeId node) {
    long latest = state.mono() - 2 * state.timing().renewEvery();
    return isInSync(node) && (node.equals(state.id()) || state.peers().lastSeenAt(node) >= latest);
  }

  /** Whether the limits allow the move. They do not apply to a leaving holder, which has already stopped its children. */
  private boolean isDue(NodeId holder, NodeId wanted) {
    if (state.isLeaving(holder)) {
      return true;
    }
    boolean isNew = state.acceptingMembers().isNewSince(wanted, state.mono() - limits.delay());
    return inFlight.size() < maxMovesTo(wanted)
        && (state.isDraining(holder) || (!isNew && isGridSettled()));
  }

  /**
   * Whether the data grid consists of the members. While it has an evicted node or lacks a member, no state write is acknowledged, and a child
   * that moves is down for as long.
   */
  private boolean isGridSettled() {
    return state.members().stream()
        .map(Member::data)
        .collect(Collectors.toSet())
        .equals(state.grid().members());
  }

  /**
   * The limit on concurrent moves to a node. A node that runs nothing yet is slow at first, which prolongs the downtime of moved
   * children. Its limit therefore starts at one and grows by one with each running segment, unless all segments may move at once.
   */
  private long maxMovesTo(NodeId wanted) {
    boolean limited = limits.maxConcurrent() < destinations.size();
    return limited
        ? Math.min(limits.maxConcurrent(), 1 + running.getOrDefault(wanted, 0L))
        : limits.maxConcurrent();
  }
}
