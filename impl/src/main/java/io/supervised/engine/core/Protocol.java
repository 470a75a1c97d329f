package io.supervised.engine.core;

import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The protocol as one function.
 *
 * <p>Each segment should be on its primary by the consistent hash, as the leader of the epoch sees it, and runs on its one holder
 * ({@link SegmentHolder}). The leader ({@link Leader}) reconciles the two by MOVE → RELEASE → GRANT, so a segment has at most one
 * holder within an epoch. A new leader starts from the grants that its members report.
 *
 * <p>The record of the epoch defines the members and the leader. The voters of the previous epoch decide each record
 * ({@link Proposer}, {@link Voter}, {@link Quorum}), after every member that it evicts is proved dead or fenced. A node may run
 * children only with a lease from a majority of the voters ({@link LeaseKeeper}). {@link ClusterBootstrap} creates the first
 * epoch.
 */
public final class Protocol {

  private Protocol() {}

  /** Total and deterministic: an input that makes no sense in this state changes nothing. */
  public static Step step(State state, Input input) {
    State now = state.at(input.time());
    if (now.status() == MemberStatus.GONE) {
      return Step.of(now);
    }
    return withinNode(LeaseKeeper.lapse(now)
        .then(lapsed -> handle(lapsed, input.event()))
        .then(LeaseKeeper::regain));
  }

  /**
   * False only if a {@link Input.Tick} at the time of this state would change nothing, so that a node at rest can omit
   * it. Every rule of {@link #tick} that can act on a member with a lease needs a condition here.
   */
  public static boolean isTickDue(State state) {
    return state.status() != MemberStatus.MEMBER
        || !state.mayRunFor(0)
        || state.heldSegments().leaving()
        || state.draining()
        || LeaseKeeper.isDue(state)
        || MembershipWatcher.isDue(state)
        || Leader.isDue(state)
        || PartitionMerge.isDue(state)
        || LinkWatcher.isDue(state)
        || DatabaseArbitration.isDue(state);
  }

  /** Immediately delivers the messages that the node sends to itself. */
  private static Step withinNode(Step step) {
    if (!sendsToItself(step)) {
      return step;
    }
    List<Effect> outward = new ArrayList<>(step.effects().size());
    State state = step.state();
    Deque<Effect> effects = new ArrayDeque<>(step.effects());
    while (!effects.isEmpty()) {
      Effect effect = effects.removeFirst();
      if (effect instanceof Send send && send.to().equals(state.id())) {
        Step next = receive(state, state.id(), send.message()).then(LeaseKeeper::regain);
        state = next.state();
        for (int i = next.effects().size() - 1; i >= 0; i--) {
          effects.addFirst(next.effects().get(i));
        }
      } else {
        outward.add(effect);
      }
    }
    return new Step(state, outward);
  }

  private static boolean sendsToItself(Step step) {
    for (Effect effect : step.effects()) {
      if (effect instanceof Send send && send.to().equals(step.state().id())) {
        return true;
      }
    }
    return false;
  }

  private static Step handle(State state, Event event) {
    return switch (event) {
      case Input.Received received -> {
        State updated = state.with(state.peers().withLastSeen(received.from(), state.mono()));
        yield receive(updated, received.from(), received.message());
      }
      case Input.Tick _ -> tick(state).then(DatabaseArbitration::tick);
      case Input.TableRead read -> DatabaseArbitration.onTableRead(state, read);
      case Input.Connected connected ->
        MembershipWatcher.onConnected(state, connected.address(), connected.node());
      case Input.Refused refused ->
        MembershipWatcher.onRefused(state, refused.address(), refused.begun());
      case Input.Foreign foreign ->
        MembershipWatcher.onForeign(state, foreign.address(), foreign.begun());
      case Input.HostsFound found -> AddressExchange.onHostsFound(state, found.addresses());
      case Input.GridChanged changed ->
        RegistryCatchUp.onGridChanged(state, changed.placement(), changed.grid());
      case Input.CopyVerified verified -> RegistryCatchUp.onCopyVerified(state, verified.epoch());
      case Input.GridReached reached -> Step.of(state.with(state.links().inGrid(reached.nodes())));
      case Input.SegmentOpened opened ->
        SegmentHolder.onOpened(state, opened.segment(), opened.token());
      case Input.SegmentClosed closed ->
        SegmentHolder.onClosed(state, closed.segment(), closed.token(), closed.openMillis())
            .then(EpochInstaller::beginNewIncarnation);
      case Input.SegmentIdle idle -> SegmentHolder.onIdle(state, idle.request());
      case Input.RetryDue due -> SegmentHolder.retry(state, due.segment(), due.token());
      case Input.Drain drain -> Drainer.drain(state, drain.wanted());
      case Input.Rebalance _ -> Drainer.rebalance(state);
      case Input.AcceptLoss _ -> RegistryCatchUp.onLossAccepted(state);
      case Input.Leave _ -> SegmentHolder.leave(state);
      case Input.End _ -> Leaver.farewell(state);
      default -> throw new IllegalArgumentException("unknown event " + event);
    };
  }

  private static Step tick(State state) {
    return switch (state.status()) {
      case FRESH -> ClusterBootstrap.tick(state);
      case MEMBER ->
        LeaseKeeper.tick(state)
            .then(Leaver::tick)
            .then(Drainer::tick)
            .then(MembershipWatcher::tick)
            .then(Leader::tick)
            .then(ClusterBootstrap::seekIfAdrift)
            .then(PartitionMerge::tick)
            .then(LinkWatcher::tick);
      case RESIGNING -> EpochInstaller.beginNewIncarnation(state);
      case GONE -> Step.of(state);
    };
  }

  private static Step receive(State state, NodeId from, Message message) {
    if (state.status() == MemberStatus.RESIGNING) {
      return Step.of(state);
    }
    return switch (message) {
      case Message.Renew renew -> LeaseKeeper.onRenew(state, from, renew);
      case Message.Renewed renewed -> LeaseKeeper.onRenewed(state, from, renewed, false);
      case Message.RenewedWithClaim claimed ->
        LeaseKeeper.onRenewed(state, from, claimed.renewed(), true);
      case Message.Links links -> LinkWatcher.onLinks(state, from, links);
      case Message.Exclude command -> LinkWatcher.onExclude(state, from, command);
      case Message.Seek seek ->
        ClusterBootstrap.onSeek(state, seek).then(now -> AddressExchange.sendNeighbours(now, from));
      case Message.Neighbours neighbours -> AddressExchange.onNeighbours(state, neighbours);
      case Message.Refuse refuse -> ClusterBootstrap.onRefuse(state, refuse);
      case Message.Elsewhere _ -> ClusterBootstrap.onElsewhere(state);
      case Message.Prepare prepare -> Voter.onPrepare(state, from, prepare);
      case Message.Promise promise -> Proposer.onPromise(state, from, promise);
      case Message.Accept accept -> Voter.onAccept(state, from, accept);
      case Message.Accepted accepted -> Proposer.onAccepted(state, from, accepted);
      case Message.Reject reject -> Proposer.onReject(state, reject);
      case Message.Commit commit -> EpochInstaller.onDecided(state, commit.epoch());
      case Message.Farewell _ -> MembershipWatcher.onProvedDead(state, from);
      default -> receiveInEpoch(state, from, message);
    };
  }

  private static Step receiveInEpoch(State state, NodeId from, Message message) {
    return switch (message) {
      case Message.Report report -> Leader.onReport(state, from, report);
      case Message.Move move -> SegmentHolder.onMove(state, from, move);
      case Message.Yield command -> SegmentHolder.onYield(state, from, command);
      case Message.Release release -> Leader.onRelease(state, from, release);
      case Message.Grant grant -> SegmentHolder.onGrant(state, from, grant);
      case Message.Held held -> Leader.onHeld(state, from, held);
      case Message.Table table -> SegmentHolder.onTable(state, from, table);
      case Message.Leaving leaving -> Leaver.onLeaving(state, from, leaving);
      case Message.Drain drain -> Drainer.onDrain(state, from, drain);
      case Message.Rebalance _ -> Drainer.settle(state, from);
      default -> throw new IllegalArgumentException("unknown message " + message);
    };
  }
}
