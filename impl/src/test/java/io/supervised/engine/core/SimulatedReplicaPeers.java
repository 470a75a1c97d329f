package io.supervised.engine.core;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaPeers;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Delivers the requests of one node's rounds. The simulation continues between any two deliveries, and may delay each of them. */
record SimulatedReplicaPeers(ReplicaWorld world, SimulatedReplica sender) implements ReplicaPeers {

  @Override
  public Map<UUID, Report> prepare(Set<UUID> nodes, long ballot) {
    return ask(nodes, node -> node.prepare(ballot));
  }

  @Override
  public boolean hasQuorum(GridView view) {
    return world.hasQuorum(sender, view);
  }

  @Override
  public boolean record(InSyncTable table) {
    return confirm(table.view().members(), node -> node.become(node.state.recording(table)));
  }

  @Override
  public boolean activate(InSyncTable table) {
    world.activating(table);
    return confirm(
        table.view().members(),
        node -> node.become(node.state.activating(table.ballot(), node.view())));
  }

  @Override
  public Map<UUID, Map<Integer, Digest>> digests(Map<UUID, Set<Integer>> segments) {
    return ask(
        segments.keySet(),
        node -> segments.get(node.address).stream()
            .collect(Collectors.toMap(
                segment -> segment,
                segment -> new Digest(
                    world.digest(node.served(segment)), world.digest(node.held(segment))))));
  }

  @Override
  public boolean push(Map<UUID, Set<Integer>> segments) {
    return confirm(
        segments.keySet(),
        node -> segments.get(node.address).stream()
            .allMatch(segment -> world.rewrite(node, segment, node.held(segment))));
  }

  @Override
  public boolean reload(Set<Integer> segments) {
    return segments.stream().allMatch(segment -> world.reload(sender, segment));
  }

  private boolean confirm(Set<UUID> nodes, Function<SimulatedReplica, Boolean> request) {
    return Collections.frequency(ask(nodes, request).values(), true) == nodes.size();
  }

  private <R> Map<UUID, R> ask(Set<UUID> nodes, Function<SimulatedReplica, R> request) {
    Map<UUID, R> replies = new TreeMap<>();
    for (UUID address : new TreeSet<>(nodes)) {
      world.deliver(address, node -> replies.put(address, request.apply(node)));
    }
    return new TreeMap<>(replies);
  }
}
