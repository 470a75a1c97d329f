package io.supervised.engine.node;

import io.supervised.ClusterNode;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.HostListTracker;
import io.supervised.engine.core.LinkWatcher;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.core.message.Effect.NewIncarnation;
import io.supervised.engine.core.message.Effect.QuorumChanged;
import io.supervised.engine.core.message.Effect.Refused;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.BecameLeader;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.QuorumLost;
import io.supervised.engine.node.event.SupervisorEvent.QuorumRegained;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.event.QuorumEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Performs the effects that concern the members, the links to them and the quorum. Runs on the event loop, so it never blocks. */
final class MembershipEffects {

  /** Completed when the node is admitted for the first time, or refused. */
  final CompletableFuture<Void> joined = new CompletableFuture<>();

  private final NodeWiring parts;
  private final EventDispatcher events;
  private final PartitionSnapshot partitionSnapshot;
  private final Consumer<MembersChanged> components;
  private boolean quorumLost;
  private String lossCause = "";

  /** The reasons that have been logged since the last quorum. A refused node asks again several times a second. */
  private final Set<String> refusals = new HashSet<>();

  MembershipEffects(
      NodeWiring parts,
      EventDispatcher events,
      PartitionSnapshot partitionSnapshot,
      Consumer<MembersChanged> components) {
    this.parts = parts;
    this.events = events;
    this.partitionSnapshot = partitionSnapshot;
    this.components = components;
  }

  void perform(Effect effect) {
    if (effect instanceof MembersChanged change) {
      report(change);
    } else if (effect instanceof QuorumChanged change) {
      report(change.present());
    } else if (effect instanceof NewIncarnation incarnation) {
      EngineLog.LOG.rejoining(
          parts.name,
          quorumLost
              ? lossCause
              : parts.monitor.diagnosis.cause(nodes(parts.loop.state().members()), Instant.now()));
      partitionSnapshot.evicted();
      parts.connections.network().switchIncarnation(incarnation.self());
    } else if (effect instanceof Effect.ProbeGrid probe) {
      watchLinks(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid leave) {
      parts.connections.cluster().isolate();
      Member self = parts.loop.state().self();
      parts.monitor.membership.linksBroken(
          leave.unreachable().stream().map(other -> List.of(other, self)).toList());
    } else if (effect instanceof Refused refused) {
      refuse(refused.reason());
    }
  }

  private void watchLinks(List<Member> nodes) {
    State state = parts.loop.state();
    Duration lease = Duration.ofMillis(state.self().settings().lease());
    parts
        .connections
        .cluster()
        .probe(nodes, lease, responding -> parts.loop.post(new Input.GridReached(responding)));
    if (state.hasQuorum()) {
      parts.connections.cluster().evictSilentNonMembers(state.members(), lease);
    }
    parts.connections.network().expectSilence(idlePeers(state));
    parts.monitor.membership.linksBroken(LinkWatcher.brokenLinks(state));
  }

  private void report(MembersChanged change) {
    parts.connections.cluster().rejoin(change.members());
    components.accept(change);
    for (Member member : change.removed()) {
      DepartureKind departure = parts.connections.departures().classify(member);
      EpochRecord epoch = parts.loop.state().epoch();
      // The grid's own detection misses a death if another process takes the ports at once.
      if (epoch != null && epoch.hasEvicted(member, departure == DepartureKind.LEFT)) {
        parts.connections.cluster().evict(member);
      }
      parts.monitor.membership.gone(member, departure);
      events.postNodeEvent(new NodeDown(member.asNode(), departure));
      if (departure != DepartureKind.LEFT && !member.name().equals(parts.name)) {
        EngineLog.LOG.nodeFailed(
            member.name(),
            NodePorts.of(member.address()),
            departure == DepartureKind.DIED ? "has died" : "stopped responding and was evicted",
            nodes(change.members()));
      }
    }
    change.added().forEach(member -> events.postNodeEvent(new NodeUp(member.asNode())));
    KnownMembers members = new KnownMembers(change.round(), nodes(change.members()));
    events.postNodeTask(listener -> parts.nodeEvents.publish(members));
    change.added().forEach(parts.monitor.membership::joined);
    parts.monitor.membership.listsChanged(
        HostListTracker.inForce(parts.loop.state()), change.members());
    parts.connections.network().expectSilence(idlePeers(parts.loop.state()));
    if (parts.loop.state().leads()) {
      events.postNodeEvent(new BecameLeader());
    }
    if (!joined.complete(null)) {
      EngineLog.LOG.membersChanged(
          nodes(change.members()), nodes(change.removed()), nodes(change.added()));
    }
  }

  /** No lease depends on the connection between two non-voters, so they reconnect only once a link report is overdue. */
  private static Set<Address> idlePeers(State state) {
    return state.isVoter(state.self().id())
        ? Set.of()
        : state.members().stream()
            .filter(member -> !state.isVoter(member.id()) && !LinkWatcher.isOverdue(state, member))
            .map(Member::address)
            .collect(Collectors.toSet());
  }

  /** Does not report the first quorum of a node, which is part of its join. */
  private void report(boolean quorum) {
    QuorumEvent event = new QuorumEvent(
        parts.loop.state().self().asNode(), nodes(parts.loop.state().members()));
    if (!quorum) {
      quorumLost = true;
      lossCause = parts.monitor.diagnosis.cause(event.members(), Instant.now());
      parts.monitor.membership.quorumLost(parts.name, lossCause);
      parts.segments.onLeaseExpiring();
      partitionSnapshot.quorumLost(incarnations());
      EngineLog.LOG.quorumLost(parts.name, lossCause);
      events.postNodeEvent(new QuorumLost(event, lossCause));
    } else if (quorumLost) {
      quorumLost = false;
      refusals.clear();
      parts.monitor.membership.quorumRegained();
      parts.segments.onQuorumRegained();
      partitionSnapshot.quorumRegained(incarnations());
      EngineLog.LOG.quorumRegained(parts.name, event.members());
      events.postNodeEvent(new QuorumRegained(event));
    }
  }

  private Set<NodeId> incarnations() {
    return parts.loop.state().members().stream().map(Member::id).collect(Collectors.toSet());
  }

  private void refuse(String reason) {
    if (!joined.completeExceptionally(EngineLog.LOG.refused(parts.name, reason))
        && refusals.add(reason)) {
      EngineLog.LOG.refusedLater(parts.name, reason);
    }
  }

  private static List<ClusterNode> nodes(List<Member> members) {
    return members.stream().map(Member::asNode).toList();
  }
}
