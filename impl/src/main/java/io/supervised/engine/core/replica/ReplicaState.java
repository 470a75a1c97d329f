package io.supervised.engine.core.replica;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.InSyncTable.Status;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * One node's state in the {@link ReplicaRound}s.
 *
 * @param promised the highest ballot that the node has seen
 * @param incarnation the node's incarnation when it last promised
 * @param recorded the last table that the node has received
 * @param active the last table that all members are known to have recorded
 * @param retained the segments of which the node holds a copy outside the data grid, each with the stopped replicas whose entries that copy
 *     includes
 */
public record ReplicaState(
    ReplicaId id,
    long promised,
    NodeId incarnation,
    InSyncTable recorded,
    InSyncTable active,
    Map<Integer, Set<ReplicaId>> retained) {

  public ReplicaState {
    retained = Map.copyOf(retained);
  }

  /** A starting node, with the last table from its journal. */
  public static ReplicaState of(ReplicaId id, InSyncTable stored) {
    return new ReplicaState(id, stored.ballot(), NodeId.NONE, stored, InSyncTable.NONE, Map.of());
  }

  /** Whether the node has taken part in a round, and may therefore be listed as in sync. */
  public boolean hasPromised() {
    return !incarnation.equals(NodeId.NONE);
  }

  /** Whether a read that ran entirely in this view is current, and a write that did has reached all in-sync replicas. */
  public boolean serves(int segment, GridView view, NodeId self) {
    // Invariant S10: only the replicas of the active table serve a segment.
    return active.is(segment, Status.AVAILABLE) // against unavailable segments
        && isOnlyFor(view) // against tables of another view
        && incarnation.equals(self); // against tables from before an eviction
  }

  /** A view recurs if a node becomes reachable again, and others may have activated a table without it meanwhile. */
  private boolean isOnlyFor(GridView view) {
    return active.view().equals(view) && recorded.view().equals(view);
  }

  /**
   * Whether this member's own copy is current in a view that has no table yet. A node retains a segment when it loses
   * it or the segment gains an owner. Until then, each later table lists the node too, so each write has reached it.
   */
  public boolean hasCurrentCopy(int segment, GridView view, NodeId self) {
    return active.is(segment, Status.AVAILABLE)
        && active.replicas(segment).contains(id)
        && !retained.containsKey(segment) // against copies that were displaced
        && view.topology() >= active.view().topology()
        && active.view().members().containsAll(view.members())
        && incarnation.equals(self);
  }

  /**
   * Whether a write in a view that has no table yet has reached all in-sync replicas. The segment has gained no owner,
   * so it has the listed ones if it has as many.
   *
   * @param owners the nodes that answer reads, in that view or a later one; must be read before this state
   */
  public boolean keepsOwners(int segment, GridView view, NodeId self, Set<UUID> owners) {
    long reached = owners.stream().filter(view.members()::contains).count();
    // Invariant S10: a write must reach every listed replica.
    return hasCurrentCopy(segment, view, self)
        && reached == active.replicas(segment).size(); // against skipping a listed replica
  }

  /** The replicas for which this node answers in a segment. */
  public Set<ReplicaId> identities(int segment) {
    Set<ReplicaId> all = new HashSet<>(retained.getOrDefault(segment, Set.of()));
    all.add(id);
    return all;
  }

  public boolean isListedIn(InSyncTable table, int segment) {
    return !Collections.disjoint(table.replicas(segment), identities(segment));
  }

  /** Whether an active table was made after this node left the cache. */
  public boolean isSupersededBy(InSyncTable table, UUID address) {
    return table.ballot() > promised // against leaving on an old table
        && !table.view().members().contains(address);
  }

  /** Whether a leaving node may drop a segment. An inherited copy is always passed on, since a later table may list its replica. */
  public boolean mayDrop(int segment, InSyncTable table, UUID address) {
    return isSupersededBy(table, address)
        && !hasInherited(segment) // against dropping inherited copies
        && !isListedIn(table, segment); // against leaving with a listed copy
  }

  public boolean hasInherited(int segment) {
    return identities(segment).size() > 1;
  }

  public ReplicaState promising(long ballot, NodeId self) {
    return new ReplicaState(
        id,
        Math.max(promised, ballot),
        self,
        recorded,
        incarnation.equals(self) ? active : InSyncTable.NONE,
        retained);
  }

  /** Empty if a later round has begun. */
  public Optional<ReplicaState> recording(InSyncTable table) {
    boolean current = table.ballot() == promised; // against tables of an earlier round
    return current
        ? Optional.of(new ReplicaState(id, promised, incarnation, table, active, retained))
        : Optional.empty();
  }

  /**
   * Releases the retained copies of available segments. Empty if a later round has begun.
   *
   * @param view the node's current view
   */
  public Optional<ReplicaState> activating(long ballot, GridView view) {
    if (ballot != promised || ballot != recorded.ballot()) {
      return Optional.empty();
    }
    Map<Integer, Set<ReplicaId>> needed = new HashMap<>(retained);
    if (view.equals(recorded.view())) { // against releasing copies of a later view
      needed.keySet().removeIf(this::isAvailable);
    }
    return Optional.of(new ReplicaState(id, promised, incarnation, recorded, recorded, needed));
  }

  private boolean isAvailable(int segment) {
    return recorded.is(segment, Status.AVAILABLE); // against releasing the last copy
  }

  /** Adds to {@link #retained}. */
  public ReplicaState retaining(Map<Integer, Set<ReplicaId>> copies) {
    Map<Integer, Set<ReplicaId>> all = new HashMap<>(retained);
    copies.forEach((segment, replicas) -> {
      Set<ReplicaId> merged = new HashSet<>(replicas);
      merged.addAll(all.getOrDefault(segment, Set.of()));
      all.put(segment, Set.copyOf(merged));
    });
    return new ReplicaState(id, promised, incarnation, recorded, active, all);
  }
}
