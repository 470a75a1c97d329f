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
import io.supervised.engine.node.event.KnownDepartures;
import io.supervised.engine.node.event.SupervisorEvent.BecameLeader;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.QuorumLost;
import io.supervised.engine.node.event.SupervisorEvent.QuorumRegained;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.node.health.RestartAdvice;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.segment.hosting.SegmentHost;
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

  private final String nodeName;
  private final EventLoop loop;
  private final Connections connections;
  private final SegmentHost segments;
  private final NodeMonitor monitor;
  private final NodeEventFeed nodeEvents;
  private final EventDispatcher events;
  private final PartitionSnapshot partitionSnapshot;
  private final Consumer<MembersChanged> components;
  private boolean quorumLost;
  private String lossCause = "";

  /** The reasons that have been logged since the last quorum. A refused node asks again several times a second. */
  private final Set<String> refusals = new HashSet<>();

  MembershipEffects(
      String nodeName,
      EventLoop loop,
      Connections connections,
      SegmentHost segments,
      NodeMonitor monitor,
      NodeEventFeed nodeEvents,
      EventDispatcher events,
      PartitionSnapshot partitionSnapshot,
      Consumer<MembersChanged> components) {
    this.nodeName = nodeName;
    this.loop = loop;
    this.connections = connections;
    this.segments = segments;
    this.monitor = monitor;
    this.nodeEvents = nodeEvents;
    this.events = events;
    this.partitionSnapshot = partitionSnapshot;
    this.components = components;
  }

  void perform(Effect effect) {
    if (effect instanceof MembersChanged change) {
      report(change);
    } else if (effect instanceof Effect.AnnounceRemoval removal) {
      connections.departures().known().heard(loop.state().id(), removal.removed());
      removal.recipients().forEach(to -> connections.network().send(to, removal.removed()));
    } else if (effect instanceof QuorumChanged change) {
      report(change.present());
    } else if (effect instanceof NewIncarnation incarnation) {
      EngineLog.LOG.rejoining(
          nodeName,
          quorumLost
              ? lossCause
              : monitor.diagnosis.cause(nodes(loop.state().members()), Instant.now()));
      partitionSnapshot.evicted();
      connections.network().switchIncarnation(incarnation.self());
    } else if (effect instanceof Effect.ProbeGrid probe) {
      watchLinks(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid leave) {
      connections.cluster().isolate();
      Member self = loop.state().self();
      monitor.membership.linksBroken(
          leave.unreachable().stream().map(other -> List.of(other, self)).toList());
    } else if (effect instanceof Refused refused) {
      refuse(refused.reason());
    }
  }

  private void watchLinks(List<Member> nodes) {
    State state = loop.state();
    Duration lease = Duration.ofMillis(state.self().settings().lease());
    connections
        .cluster()
        .probe(nodes, lease, responding -> loop.post(new Input.GridReached(responding)));
    if (state.hasQuorum()) {
      connections.cluster().evictSilentNonMembers(state.members(), lease);
    }
    connections.network().expectSilence(idlePeers(state));
    monitor.membership.linksBroken(LinkWatcher.brokenLinks(state));
  }

  private void report(MembersChanged change) {
    connections.cluster().rejoin(change.members());
    components.accept(change);
    EpochRecord epoch = loop.state().epoch();
    KnownDepartures known = connections.departures().known();
    change.added().forEach(member -> known.returned(member.id()));
    if (epoch != null) {
      known.failed(epoch.ghosts().keySet());
    }
    for (Member member : change.removed()) {
      DepartureKind departure = connections.departures().classify(member);
      // The grid's own detection misses a death if another process takes the ports at once.
      if (epoch != null && epoch.hasEvicted(member, departure == DepartureKind.LEFT)) {
        connections.cluster().evict(member);
      }
      monitor.membership.gone(member, departure);
      events.postNodeEvent(new NodeDown(member.asNode(), departure));
      if (departure != DepartureKind.LEFT && !member.name().equals(nodeName)) {
        EngineLog.LOG.nodeFailed(
            member.name(),
            NodePorts.of(member.address()),
            departure == DepartureKind.DIED ? "has died" : "stopped responding and was evicted",
            nodes(change.members()),
            RestartAdvice.forAbsent(member, departure == DepartureKind.DIED));
      }
    }
    change.added().forEach(member -> events.postNodeEvent(new NodeUp(member.asNode())));
    KnownMembers members = new KnownMembers(change.round(), nodes(change.members()));
    events.postNodeTask(listener -> nodeEvents.publish(members));
    change.added().forEach(monitor.membership::joined);
    monitor.membership.listsChanged(HostListTracker.inForce(loop.state()), change.members());
    connections.network().expectSilence(idlePeers(loop.state()));
    if (loop.state().leads()) {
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
    QuorumEvent event =
        new QuorumEvent(loop.state().self().asNode(), nodes(loop.state().members()));
    if (!quorum) {
      quorumLost = true;
      lossCause = monitor.diagnosis.cause(event.members(), Instant.now());
      monitor.membership.quorumLost(nodeName, lossCause);
      segments.onLeaseExpiring();
      partitionSnapshot.quorumLost(incarnations());
      EngineLog.LOG.quorumLost(nodeName, lossCause);
      events.postNodeEvent(new QuorumLost(event, lossCause));
    } else if (quorumLost) {
      quorumLost = false;
      refusals.clear();
      monitor.membership.quorumRegained();
      segments.onQuorumRegained();
      partitionSnapshot.quorumRegained(incarnations());
      EngineLog.LOG.quorumRegained(nodeName, event.members());
      events.postNodeEvent(new QuorumRegained(event));
    }
  }

  private Set<NodeId> incarnations() {
    return loop.state().members().stream().map(Member::id).collect(Collectors.toSet());
  }

  private void refuse(String reason) {
    if (!joined.completeExceptionally(EngineLog.LOG.refused(nodeName, reason))
        && refusals.add(reason)) {
      EngineLog.LOG.refusedLater(nodeName, reason);
    }
  }

  private static List<ClusterNode> nodes(List<Member> members) {
    return members.stream().map(Member::asNode).toList();
  }
}
