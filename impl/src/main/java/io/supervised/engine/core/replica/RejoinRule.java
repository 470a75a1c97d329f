package io.supervised.engine.core.replica;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes return to the data grid as empty members, so that no merge has to block the writes of the others. Nodes are given by their
 * addresses in the data grid. Thread-safe.
 *
 * <p>A node that has shared a view of the data grid with this one has contributed all that it had then. If it was evicted later, and this node
 * has a lease in the same incarnation, no other cluster can have acknowledged a write in between. The evicted node therefore has no acknowledged write
 * that this node's partition lacks.
 */
public final class RejoinRule {

  /** Forgetting a node only costs a merge. */
  private static final int MAX_NODES = 1_000;

  /** The incarnation in which each node has last shared a view with the present incarnation of this one. */
  private final Map<UUID, NodeId> contributors = new LinkedHashMap<>();

  private final Set<UUID> acquainted = new LinkedHashSet<>();
  private final Set<UUID> outlived = new LinkedHashSet<>();
  private @Nullable NodeId incarnation;
  private Epoch epoch = Epoch.NONE;
  private GridView grid = GridView.NONE;

  /**
   * What this node knows when partitions of the data grid meet.
   *
   * @param isCurrent whether its partition has every acknowledged write
   * @param joinEmpty the nodes whose copies may be discarded
   * @param acquainted the nodes that have shared a view with this one, and so run the cache
   * @param outlived the nodes without which this one has continued, in any incarnation, and which may lack its writes
   */
  public record Verdict(
      boolean isCurrent, Set<UUID> joinEmpty, Set<UUID> acquainted, Set<UUID> outlived) {

    /** The verdict of a node that knows nothing. */
    public static final Verdict MERGE_ALL = new Verdict(false, Set.of(), Set.of(), Set.of());

    /** Whether this node has been a member, and others may have continued without it. */
    public boolean isBehind() {
      return !isCurrent && !acquainted.isEmpty();
    }

    /**
     * Whether this node must write back the copy that it has set aside.
     *
     * @param sources the nodes that were to transfer their entries to it
     * @param members those of the topology in which it becomes an owner again
     */
    public boolean needsOwnCopy(Collection<UUID> sources, Collection<UUID> members) {
      return Collections.disjoint(sources, members) // against a majority that dies during a rejoin
          || hasOutlived(sources); // each side has taken the other for dead
    }

    /** Whether this node has continued without all of these nodes that it knows. The others can have its writes only from those. */
    public boolean hasOutlived(Collection<UUID> nodes) {
      List<UUID> known = nodes.stream()
          .filter(node -> acquainted.contains(node) || outlived.contains(node))
          .toList();
      return !known.isEmpty() && outlived.containsAll(known);
    }
  }

  /** To be called with every state of the protocol. */
  public synchronized void observe(State state) {
    if (state.id().equals(incarnation)
        && state.base().equals(epoch)
        && state.grid().equals(grid)) {
      return;
    }
    if (!state.id().equals(incarnation)) {
      contributors.clear();
    }
    incarnation = state.id();
    epoch = state.base();
    grid = state.grid();
    if (grid.members().contains(state.self().data())) { // a view has no members during a merge
      for (Member member : state.members()) {
        if (grid.members().contains(member.data())) {
          contributors.put(member.data(), member.id());
          acquainted.add(member.data());
          outlived.remove(member.data());
        }
      }
    }
    outlived.addAll(evicted(state));
    if (state.epoch()
        != null) { // also the nodes that were evicted between two incarnations of this one
      Set<UUID> members = state.members().stream().map(Member::data).collect(Collectors.toSet());
      acquainted.stream().filter(node -> !members.contains(node)).forEach(outlived::add);
    }
    forgetOldest(contributors.keySet());
    forgetOldest(acquainted);
    forgetOldest(outlived);
  }

  private Set<UUID> evicted(State state) {
    return contributors.entrySet().stream()
        .filter(node -> state.member(node.getValue()).isEmpty())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static void forgetOldest(Set<UUID> nodes) {
    while (nodes.size() > MAX_NODES) {
      nodes.remove(nodes.iterator().next());
    }
  }

  /** {@code state} must be as of now, so that it shows an expired lease. */
  public synchronized Verdict verdict(State state) {
    if (state.config().available()) {
      return Verdict.MERGE_ALL;
    }
    boolean isCurrent = state.id().equals(incarnation) && WriteRule.hasAcknowledgedWrites(state);
    return new Verdict(
        isCurrent,
        isCurrent ? evicted(state) : Set.of(),
        Set.copyOf(acquainted),
        Set.copyOf(outlived));
  }
}
