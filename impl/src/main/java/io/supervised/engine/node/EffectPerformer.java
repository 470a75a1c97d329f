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
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Effect.CloseSegment;
import io.supervised.engine.core.message.Effect.DuplicateResolved;
import io.supervised.engine.core.message.Effect.LeaseValid;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.core.message.Effect.NewIncarnation;
import io.supervised.engine.core.message.Effect.OpenSegment;
import io.supervised.engine.core.message.Effect.QuorumChanged;
import io.supervised.engine.core.message.Effect.Reach;
import io.supervised.engine.core.message.Effect.Refused;
import io.supervised.engine.core.message.Effect.RetryAfter;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.RetryDue;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.BecameLeader;
import io.supervised.engine.node.event.SupervisorEvent.Leased;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.QuorumLost;
import io.supervised.engine.node.event.SupervisorEvent.QuorumRegained;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.event.DuplicateEvent;
import io.supervised.event.QuorumEvent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Performs the effects that the core has decided: sends, starts, stops and notifications. Runs on the event loop, so it never blocks. */
final class EffectPerformer implements Consumer<Effect> {

  private final String nodeName;
  private final EventLoop loop;
  private final NodeWiring parts;
  private final Connections connections;
  private final NodeMonitor monitor;
  private final CompletableFuture<Void> joined;
  private boolean quorumLost;
  private String lossCause = "";

  /**
   * Creates a performer.
   *
   * @param joined completed when the node is admitted for the first time, or refused
   */
  EffectPerformer(NodeWiring parts, NodeMonitor monitor, CompletableFuture<Void> joined) {
    this.nodeName = parts.name;
    this.loop = parts.loop;
    this.parts = parts;
    this.connections = parts.connections;
    this.monitor = monitor;
    this.joined = joined;
  }

  @Override
  public void accept(Effect effect) {
    if (effect instanceof Send send) {
      send(send);
    } else if (effect instanceof LeaseValid valid) {
      long since = System.nanoTime();
      parts.gate.validUntil(valid.until());
      parts.events.postChildEvent(new Leased(since, valid.until().mono()));
    } else if (effect instanceof OpenSegment open) {
      parts.segments.open(open.segment(), open.token());
    } else if (effect instanceof CloseSegment close) {
      parts.segments.close(close.segment());
    } else if (effect instanceof AwaitIdle request) {
      parts.segments.awaitIdle(request);
    } else if (effect instanceof RetryAfter retry) {
      RetryDue due = new RetryDue(retry.segment(), retry.token());
      parts.lifecycle.timer.after(retry.millis(), () -> loop.post(due));
    } else if (effect instanceof MembersChanged change) {
      report(change);
    } else if (effect instanceof QuorumChanged change) {
      report(change.present());
    } else if (effect instanceof DuplicateResolved duplicate) {
      report(duplicate);
    } else if (effect instanceof NewIncarnation incarnation) {
      EngineLog.LOG.rejoining(
          nodeName,
          quorumLost ? lossCause : monitor.quorumLoss(nodes(loop.state().members())));
      parts.partitionSnapshot.evicted();
      connections.network().switchIncarnation(incarnation.self());
    } else if (effect instanceof Effect.Heartbeat heartbeat) {
      connections.registration().ifPresent(own -> own.send(heartbeat));
    } else if (effect instanceof Effect.ProbeGrid probe) {
      watchLinks(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid leave) {
      connections.cluster().isolate();
      Member self = loop.state().self();
      monitor.membership.linksBroken(
          leave.unreachable().stream().map(other -> List.of(other, self)).toList());
    } else if (effect instanceof Reach reach) {
      connections.network().addAddresses(reach.addresses());
    } else if (effect instanceof Refused refused) {
      refuse(refused.reason());
    }
  }

  private void send(Send send) {
    if (send.to().equals(NodeId.TIE_BREAKER)) {
      parts.tieBreaker.ask(send.message());
    } else {
      connections.network().send(send.to(), send.message());
    }
  }

  private void watchLinks(List<Member> nodes) {
    State state = loop.state();
    Duration lease = Duration.ofMillis(state.self().settings().lease());
    connections
        .cluster()
        .probe(nodes, lease, responding -> loop.post(new Input.GridReached(responding)));
    connections.network().expectSilence(idlePeers(state));
    monitor.membership.linksBroken(LinkWatcher.brokenLinks(state));
  }

  private void report(MembersChanged change) {
    connections.cluster().rejoin(change.members());
    notifyComponents(change);
    for (Member member : change.removed()) {
      DepartureKind departure = connections.departures().classify(member);
      EpochRecord epoch = loop.state().epoch();
      // The grid's own detection misses a death if another process takes the ports at once.
      if (epoch != null && epoch.hasEvicted(member, departure == DepartureKind.LEFT)) {
        connections.cluster().evict(member);
      }
      monitor.membership.gone(member, departure);
      parts.events.postNodeEvent(new NodeDown(member.asNode(), departure));
      if (departure != DepartureKind.LEFT && !member.name().equals(nodeName)) {
        EngineLog.LOG.nodeFailed(
            member.name(),
            NodePorts.of(member.address()),
            departure == DepartureKind.DIED ? "has died" : "stopped responding and was evicted",
            nodes(change.members()));
      }
    }
    change.added().forEach(member -> parts.events.postNodeEvent(new NodeUp(member.asNode())));
    change.added().forEach(monitor.membership::joined);
    monitor.membership.listsChanged(HostListTracker.inForce(loop.state()), change.members());
    connections.network().expectSilence(idlePeers(loop.state()));
    if (loop.state().leads()) {
      parts.events.postNodeEvent(new BecameLeader());
    }
    if (!joined.complete(null)) {
      EngineLog.LOG.membersChanged(
          nodes(change.members()), nodes(change.removed()), nodes(change.added()));
    }
  }

  private void notifyComponents(MembersChanged change) {
    Set<NodeId> incarnations =
        change.removed().stream().map(Member::id).collect(Collectors.toSet());
    parts.callTimer.after(0, () -> parts.calls.onNodesRemoved(incarnations));
    change.removed().forEach(member -> parts.watch.gone(member.asNode()));
    boolean haveDisks = parts.configuration.cluster().store().isPresent();
    parts.segments.maintenance().membersChanged(haveDisks && !change.added().isEmpty());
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
      lossCause = monitor.quorumLoss(event.members());
      monitor.membership.quorumLost(nodeName, lossCause);
      parts.segments.onLeaseExpiring();
      parts.partitionSnapshot.quorumLost(incarnations());
      EngineLog.LOG.quorumLost(nodeName, lossCause);
      parts.events.postNodeEvent(new QuorumLost(event));
    } else if (quorumLost) {
      quorumLost = false;
      monitor.membership.quorumRegained();
      parts.segments.onQuorumRegained();
      parts.partitionSnapshot.quorumRegained(incarnations());
      EngineLog.LOG.quorumRegained(nodeName, event.members());
      parts.events.postNodeEvent(new QuorumRegained(event));
    }
  }

  private Set<NodeId> incarnations() {
    return loop.state().members().stream().map(Member::id).collect(Collectors.toSet());
  }

  private void report(DuplicateResolved duplicate) {
    parts.segments.runsElsewhere(duplicate.segment());
    parts.segments.forEachActive(duplicate.segment(), child -> {
      DuplicateEvent event = new DuplicateEvent(
          child.name(), child.bean(), child.node(), child.token(), duplicate.stays());
      EngineLog.LOG.duplicateResolved(child.name(), nodeName, event.stopped(), event.stays());
      parts.events.postNodeEvent(new SupervisorEvent.DuplicateResolved(event));
    });
  }

  private void refuse(String reason) {
    if (!joined.completeExceptionally(EngineLog.LOG.refused(nodeName, reason))) {
      EngineLog.LOG.refusedLater(nodeName, reason);
    }
  }

  private static List<ClusterNode> nodes(List<Member> members) {
    return members.stream().map(Member::asNode).toList();
  }
}
