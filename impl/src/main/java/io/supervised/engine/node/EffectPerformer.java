package io.supervised.engine.node;

import io.supervised.ClusterNode;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.arbiter.NodeRegistration;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.core.Address;
import io.supervised.engine.core.Effect;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.core.Effect.CloseSegment;
import io.supervised.engine.core.Effect.DuplicateResolved;
import io.supervised.engine.core.Effect.LeaseValid;
import io.supervised.engine.core.Effect.MembersChanged;
import io.supervised.engine.core.Effect.NewIncarnation;
import io.supervised.engine.core.Effect.OpenSegment;
import io.supervised.engine.core.Effect.QuorumChanged;
import io.supervised.engine.core.Effect.Reach;
import io.supervised.engine.core.Effect.Refused;
import io.supervised.engine.core.Effect.RetryAfter;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.HostListTracker;
import io.supervised.engine.core.Input;
import io.supervised.engine.core.Input.RetryDue;
import io.supervised.engine.core.LinkWatcher;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.State;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.BecameLeader;
import io.supervised.engine.node.event.SupervisorEvent.Leased;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorEvent.QuorumLost;
import io.supervised.engine.node.event.SupervisorEvent.QuorumRegained;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.event.DuplicateEvent;
import io.supervised.event.QuorumEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Performs the effects that the core has decided: sends, starts, stops and notifications. Runs on the event loop, so it never blocks. */
final class EffectPerformer implements Consumer<Effect> {

  private final String nodeName;
  private final EventLoop loop;
  private final Components components;
  private final CompletableFuture<Void> joined;
  private boolean quorumLost;
  private String lossCause = "";

  /**
   * The components that the effects act on.
   *
   * @param members is notified of membership changes; must not block
   */
  record Components(
      PeerNetwork network,
      Cluster grid,
      TieBreakerClient tieBreaker,
      Optional<NodeRegistration> registration,
      LeaseGate gate,
      SegmentHost segments,
      Scheduler timer,
      EventDispatcher events,
      PartitionSnapshot partitionSnapshot,
      DepartureTracker departures,
      MembershipProblems problems,
      Function<List<ClusterNode>, String> quorumLoss,
      Consumer<MembersChanged> members) {}

  /**
   * Creates a performer.
   *
   * @param joined completed when the node is admitted for the first time, or refused
   */
  EffectPerformer(
      String nodeName, EventLoop loop, Components components, CompletableFuture<Void> joined) {
    this.nodeName = nodeName;
    this.loop = loop;
    this.components = components;
    this.joined = joined;
  }

  @Override
  public void accept(Effect effect) {
    if (effect instanceof Send send) {
      send(send);
    } else if (effect instanceof LeaseValid valid) {
      long since = System.nanoTime();
      components.gate().validUntil(valid.until());
      components.events().postChildEvent(new Leased(since, valid.until().mono()));
    } else if (effect instanceof OpenSegment open) {
      components.segments().open(open.segment(), open.token());
    } else if (effect instanceof CloseSegment close) {
      components.segments().close(close.segment());
    } else if (effect instanceof AwaitIdle request) {
      components.segments().awaitIdle(request);
    } else if (effect instanceof RetryAfter retry) {
      RetryDue due = new RetryDue(retry.segment(), retry.token());
      components.timer().after(retry.millis(), () -> loop.post(due));
    } else if (effect instanceof MembersChanged change) {
      report(change);
    } else if (effect instanceof QuorumChanged change) {
      report(change.present());
    } else if (effect instanceof DuplicateResolved duplicate) {
      report(duplicate);
    } else if (effect instanceof NewIncarnation incarnation) {
      EngineLog.LOG.rejoining(
          nodeName,
          quorumLost
              ? lossCause
              : components.quorumLoss().apply(nodes(loop.state().members())));
      components.partitionSnapshot().evicted();
      components.network().switchIncarnation(incarnation.self());
    } else if (effect instanceof Effect.Heartbeat heartbeat) {
      components.registration().ifPresent(own -> own.send(heartbeat));
    } else if (effect instanceof Effect.ProbeGrid probe) {
      watchLinks(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid leave) {
      components.grid().isolate();
      Member self = loop.state().self();
      components
          .problems()
          .linksBroken(
              leave.unreachable().stream().map(other -> List.of(other, self)).toList());
    } else if (effect instanceof Reach reach) {
      components.network().addAddresses(reach.addresses());
    } else if (effect instanceof Refused refused) {
      refuse(refused.reason());
    }
  }

  private void send(Send send) {
    if (send.to().equals(NodeId.TIE_BREAKER)) {
      components.tieBreaker().ask(send.message());
    } else {
      components.network().send(send.to(), send.message());
    }
  }

  private void watchLinks(List<Member> nodes) {
    State state = loop.state();
    Duration lease = Duration.ofMillis(state.self().settings().lease());
    components
        .grid()
        .probe(nodes, lease, responding -> loop.post(new Input.GridReached(responding)));
    components.network().expectSilence(idlePeers(state));
    components.problems().linksBroken(LinkWatcher.brokenLinks(state));
  }

  private void report(MembersChanged change) {
    components.grid().rejoin(change.members());
    components.members().accept(change);
    for (Member member : change.removed()) {
      DepartureKind departure = components.departures().classify(member);
      components.problems().gone(member, departure);
      components.events().postNodeEvent(new NodeDown(member.asNode(), departure));
      if (departure != DepartureKind.LEFT && !member.name().equals(nodeName)) {
        EngineLog.LOG.nodeFailed(
            member.name(),
            NodePorts.of(member.address()),
            departure == DepartureKind.DIED ? "has died" : "stopped responding and was evicted",
            nodes(change.members()));
      }
    }
    change
        .added()
        .forEach(member -> components.events().postNodeEvent(new NodeUp(member.asNode())));
    change.added().forEach(components.problems()::joined);
    components.problems().listsChanged(HostListTracker.inForce(loop.state()), change.members());
    components.network().expectSilence(idlePeers(loop.state()));
    if (loop.state().leads()) {
      components.events().postNodeEvent(new BecameLeader());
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
      lossCause = components.quorumLoss().apply(event.members());
      components.problems().quorumLost(nodeName, lossCause);
      components.segments().onLeaseExpiring();
      components.partitionSnapshot().quorumLost(incarnations());
      EngineLog.LOG.quorumLost(nodeName, lossCause);
      components.events().postNodeEvent(new QuorumLost(event));
    } else if (quorumLost) {
      quorumLost = false;
      components.problems().quorumRegained();
      components.segments().onQuorumRegained();
      components.partitionSnapshot().quorumRegained(incarnations());
      EngineLog.LOG.quorumRegained(nodeName, event.members());
      components.events().postNodeEvent(new QuorumRegained(event));
    }
  }

  private Set<NodeId> incarnations() {
    return loop.state().members().stream().map(Member::id).collect(Collectors.toSet());
  }

  private void report(DuplicateResolved duplicate) {
    components.segments().runsElsewhere(duplicate.segment());
    components.segments().forEachActive(duplicate.segment(), child -> {
      DuplicateEvent event = new DuplicateEvent(
          child.name(), child.bean(), child.node(), child.token(), duplicate.stays());
      EngineLog.LOG.duplicateResolved(child.name(), nodeName, event.stopped(), event.stays());
      components.events().postNodeEvent(new SupervisorEvent.DuplicateResolved(event));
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
