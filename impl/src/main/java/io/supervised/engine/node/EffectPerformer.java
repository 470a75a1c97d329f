package io.supervised.engine.node;

import io.supervised.ClusterNode;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.core.Address;
import io.supervised.engine.core.Effect;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.core.Effect.CloseSegment;
import io.supervised.engine.core.Effect.DuplicateResolved;
import io.supervised.engine.core.Effect.LeaseValid;
import io.supervised.engine.core.Effect.MembersChanged;
import io.supervised.engine.core.Effect.NewLife;
import io.supervised.engine.core.Effect.OpenSegment;
import io.supervised.engine.core.Effect.QuorumChanged;
import io.supervised.engine.core.Effect.Reach;
import io.supervised.engine.core.Effect.Refused;
import io.supervised.engine.core.Effect.RetryAfter;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.HostLists;
import io.supervised.engine.core.Input;
import io.supervised.engine.core.Input.RetryDue;
import io.supervised.engine.core.LinkWatcher;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.State;
import io.supervised.engine.event.Departure;
import io.supervised.engine.event.EventDispatcher;
import io.supervised.engine.event.SupervisorListener;
import io.supervised.engine.hosting.SegmentHost;
import io.supervised.engine.log.EngineLog;
import io.supervised.engine.log.ProblemLog;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.peer.PeerNetwork;
import io.supervised.engine.recovery.PartitionSnapshot;
import io.supervised.engine.tiebreak.NodeRegistration;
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
  private final Instruments with;
  private final CompletableFuture<Void> joined;
  private boolean quorumLost;
  private String lossCause = "";

  /**
   * The components that the effects act on.
   *
   * @param members is notified of membership changes; must not block
   */
  record Instruments(
      PeerNetwork network,
      Cluster grid,
      TieBreakerClient tieBreaker,
      Optional<NodeRegistration> registration,
      LeaseGate gate,
      SegmentHost segments,
      Timer timer,
      EventDispatcher events,
      PartitionSnapshot absence,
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
      String nodeName, EventLoop loop, Instruments with, CompletableFuture<Void> joined) {
    this.nodeName = nodeName;
    this.loop = loop;
    this.with = with;
    this.joined = joined;
  }

  @Override
  public void accept(Effect effect) {
    if (effect instanceof Send send) {
      send(send);
    } else if (effect instanceof LeaseValid valid) {
      long since = System.nanoTime();
      with.gate().validUntil(valid.until());
      with.events().ofChild(listener -> listener.leased(since, valid.until().mono()));
    } else if (effect instanceof OpenSegment open) {
      with.segments().open(open.segment(), open.token());
    } else if (effect instanceof CloseSegment close) {
      with.segments().close(close.segment());
    } else if (effect instanceof AwaitIdle order) {
      with.segments().awaitIdle(order);
    } else if (effect instanceof RetryAfter retry) {
      RetryDue due = new RetryDue(retry.segment(), retry.token());
      with.timer().after(retry.millis(), () -> loop.post(due));
    } else if (effect instanceof MembersChanged change) {
      tell(change);
    } else if (effect instanceof QuorumChanged change) {
      tell(change.present());
    } else if (effect instanceof DuplicateResolved duplicate) {
      tell(duplicate);
    } else if (effect instanceof NewLife life) {
      EngineLog.LOG.leftOut(
          nodeName,
          quorumLost ? lossCause : with.quorumLoss().apply(nodes(loop.state().members())));
      with.absence().leftOut();
      with.network().become(life.self());
    } else if (effect instanceof Effect.Heartbeat heartbeat) {
      with.registration().ifPresent(own -> own.send(heartbeat));
    } else if (effect instanceof Effect.ProbeGrid probe) {
      watchLinks(probe.nodes());
    } else if (effect instanceof Effect.LeaveGrid leave) {
      with.grid().isolate();
      Member self = loop.state().self();
      with.problems()
          .linksBroken(
              leave.unreachable().stream().map(other -> List.of(other, self)).toList());
    } else if (effect instanceof Reach reach) {
      with.network().reach(reach.addresses());
    } else if (effect instanceof Refused refused) {
      refuse(refused.reason());
    }
  }

  private void send(Send send) {
    if (send.to().equals(NodeId.TIE_BREAKER)) {
      with.tieBreaker().ask(send.message());
    } else {
      with.network().send(send.to(), send.message());
    }
  }

  private void watchLinks(List<Member> nodes) {
    State state = loop.state();
    Duration lease = Duration.ofMillis(state.self().settings().lease());
    with.grid().probe(nodes, lease, responding -> loop.post(new Input.GridReached(responding)));
    with.network().expectSilence(idlePeers(state));
    with.problems().linksBroken(LinkWatcher.brokenLinks(state));
  }

  private void tell(MembersChanged change) {
    with.grid().rejoin(change.members());
    with.members().accept(change);
    for (Member member : change.gone()) {
      Departure how = with.departures().of(member);
      with.problems().gone(member, how);
      with.events().ofNode(listener -> listener.nodeDown(member.asNode(), how));
      if (how != Departure.LEFT && !member.name().equals(nodeName)) {
        ProblemLog.LOG.nodeFailed(
            member.name(),
            NodePorts.of(member.address()),
            how == Departure.DIED ? "has died" : "stopped responding and was evicted",
            nodes(change.members()));
      }
    }
    change
        .come()
        .forEach(member -> with.events().ofNode(listener -> listener.nodeUp(member.asNode())));
    change.come().forEach(with.problems()::joined);
    with.problems().listsChanged(HostLists.inForce(loop.state()), change.members());
    with.network().expectSilence(idlePeers(loop.state()));
    if (loop.state().leads()) {
      with.events().ofNode(SupervisorListener::leads);
    }
    if (!joined.complete(null)) {
      EngineLog.LOG.membersChanged(
          nodes(change.members()), nodes(change.gone()), nodes(change.come()));
    }
  }

  /** No lease depends on the connection between two non-voters, so they reconnect only once a link report is overdue. */
  private static Set<Address> idlePeers(State state) {
    return state.isWitness(state.self().id())
        ? Set.of()
        : state.members().stream()
            .filter(
                member -> !state.isWitness(member.id()) && !LinkWatcher.isOverdue(state, member))
            .map(Member::address)
            .collect(Collectors.toSet());
  }

  /** Does not report the first quorum of a node, which is part of its join. */
  private void tell(boolean quorum) {
    QuorumEvent event =
        new QuorumEvent(loop.state().self().asNode(), nodes(loop.state().members()));
    if (!quorum) {
      quorumLost = true;
      lossCause = with.quorumLoss().apply(event.members());
      with.problems().quorumLost(nodeName, lossCause);
      with.segments().lapsed();
      with.absence().quorumLost(lives());
      EngineLog.LOG.quorumLost(nodeName, lossCause);
      with.events().ofNode(listener -> listener.quorumLost(event));
    } else if (quorumLost) {
      quorumLost = false;
      with.problems().quorumRegained();
      with.segments().regained();
      with.absence().quorumRegained(lives());
      EngineLog.LOG.quorumRegained(nodeName, event.members());
      with.events().ofNode(listener -> listener.quorumRegained(event));
    }
  }

  private Set<NodeId> lives() {
    return loop.state().members().stream().map(Member::id).collect(Collectors.toSet());
  }

  private void tell(DuplicateResolved duplicate) {
    with.segments().runsElsewhere(duplicate.segment());
    with.segments().active(duplicate.segment(), child -> {
      DuplicateEvent event = new DuplicateEvent(
          child.name(), child.bean(), child.node(), child.token(), duplicate.stays());
      EngineLog.LOG.duplicateResolved(child.name(), nodeName, event.stopped(), event.stays());
      with.events().ofNode(listener -> listener.duplicateResolved(event));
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
