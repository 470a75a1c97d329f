package io.supervised.engine.core;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaId;
import io.supervised.engine.core.replica.ReplicaPeers;
import io.supervised.engine.core.replica.ReplicaState;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A node of a {@link ReplicaWorld}. The content of a segment is the set of writes that it includes. */
final class SimulatedReplica {

  /** A view of the data grid with its owners, by segment. */
  record Topology(GridView view, List<Set<UUID>> owners) {
    static final Topology NONE =
        new Topology(GridView.NONE, Collections.nCopies(ReplicaWorld.SEGMENTS, Set.of()));

    Topology among(Set<UUID> nodes, long id) {
      UnaryOperator<Set<UUID>> remaining =
          all -> new TreeSet<>(all.stream().filter(nodes::contains).toList());
      return new Topology(
          new GridView(id, remaining.apply(view.members())),
          owners.stream().map(remaining).toList());
    }
  }

  final UUID address;
  private final Map<Integer, BitSet> served = new HashMap<>();
  private final Map<Integer, BitSet> retained = new HashMap<>();
  NodeId incarnation;
  ReplicaState state;
  Topology installed = Topology.NONE;

  /** The installed topology without the unreachable nodes. */
  Topology topology = Topology.NONE;

  SimulatedReplica(int number) {
    address = new UUID(number, 0);
    incarnation = new NodeId(address);
    state = ReplicaState.of(new ReplicaId(address, "n" + number), InSyncTable.NONE);
  }

  GridView view() {
    return topology.view();
  }

  BitSet served(int segment) {
    return served.computeIfAbsent(segment, none -> new BitSet());
  }

  BitSet held(int segment) {
    BitSet all = (BitSet) served(segment).clone();
    all.or(retained.getOrDefault(segment, new BitSet()));
    return all;
  }

  boolean owns(int segment) {
    return topology.owners().get(segment).contains(address);
  }

  /** Discards the segments that the node no longer owns, or all of them, as the losing side of a merge does. */
  void install(Topology next, boolean wipe) {
    for (int segment = 0; segment < ReplicaWorld.SEGMENTS; segment++) {
      if (owns(segment) && (wipe || !next.owners().get(segment).contains(address))) {
        retain(segment, served(segment), Set.of());
        served.remove(segment);
      } else if (owns(segment)
          && !installed.owners().get(segment).containsAll(next.owners().get(segment))) {
        retain(segment, served(segment), Set.of());
      }
    }
    installed = next;
    topology = next;
  }

  /** The channel's view changes, and the topology does not. */
  void reach(Set<UUID> nodes) {
    topology = installed.among(nodes, installed.view().topology());
  }

  void retain(int segment, BitSet writes, Set<ReplicaId> inherited) {
    retained.computeIfAbsent(segment, none -> new BitSet()).or(writes);
    state = state.retaining(Map.of(segment, inherited));
  }

  ReplicaPeers.Report prepare(long ballot) {
    boolean highest = ballot > state.promised();
    state = state.promising(ballot, incarnation);
    return new ReplicaPeers.Report(highest, state, view(), false);
  }

  boolean become(Optional<ReplicaState> next) {
    state = next.orElse(state);
    retained.keySet().retainAll(state.retained().keySet());
    return next.isPresent();
  }
}
