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
    if (event instanceof Input.Received received) {
      State updated = state.with(state.peers().withLastSeen(received.from(), state.mono()));
      return receive(updated, received.from(), received.message());
    } else if (event instanceof Input.Tick) {
      return tick(state).then(DatabaseArbitration::tick);
    } else if (event instanceof Input.TableRead read) {
      return DatabaseArbitration.onTableRead(state, read);
    } else if (event instanceof Input.Connected connected) {
      return MembershipWatcher.onConnected(state, connected.address(), connected.node());
    } else if (event instanceof Input.Refused refused) {
      return MembershipWatcher.onRefused(state, refused.address(), refused.begun());
    } else if (event instanceof Input.Foreign foreign) {
      return MembershipWatcher.onForeign(state, foreign.address(), foreign.begun());
    } else if (event instanceof Input.HostsFound found) {
      return AddressExchange.onHostsFound(state, found.addresses());
    } else if (event instanceof Input.GridChanged changed) {
      return RegistryCatchUp.onGridChanged(state, changed.placement(), changed.grid());
    } else if (event instanceof Input.CopyVerified verified) {
      return RegistryCatchUp.onCopyVerified(state, verified.epoch());
    } else if (event instanceof Input.GridReached reached) {
      return Step.of(state.with(state.links().inGrid(reached.nodes())));
    } else if (event instanceof Input.SegmentOpened opened) {
      return SegmentHolder.onOpened(state, opened.segment(), opened.token());
    } else if (event instanceof Input.SegmentClosed closed) {
      return SegmentHolder.onClosed(state, closed.segment(), closed.token(), closed.openMillis())
          .then(EpochInstaller::beginNewIncarnation);
    } else if (event instanceof Input.SegmentIdle idle) {
      return SegmentHolder.onIdle(state, idle.request());
    } else if (event instanceof Input.RetryDue due) {
      return SegmentHolder.retry(state, due.segment(), due.token());
    } else if (event instanceof Input.Drain drain) {
      return Drainer.drain(state, drain.wanted());
    } else if (event instanceof Input.Rebalance) {
      return Drainer.rebalance(state);
    } else if (event instanceof Input.AcceptLoss) {
      return RegistryCatchUp.onLossAccepted(state);
    } else if (event instanceof Input.Leave) {
      return SegmentHolder.leave(state);
    } else if (event instanceof Input.End) {
      return Leaver.farewell(state);
    }
    throw new IllegalArgumentException("unknown event " + event);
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
    if (message instanceof Message.Renew renew) {
      return LeaseKeeper.onRenew(state, from, renew);
    } else if (message instanceof Message.Renewed renewed) {
      return LeaseKeeper.onRenewed(state, from, renewed, false);
    } else if (message instanceof Message.RenewedWithClaim claimed) {
      return LeaseKeeper.onRenewed(state, from, claimed.renewed(), true);
    } else if (message instanceof Message.Links links) {
      return LinkWatcher.onLinks(state, from, links);
    } else if (message instanceof Message.Exclude command) {
      return LinkWatcher.onExclude(state, from, command);
    } else if (message instanceof Message.Seek seek) {
      return ClusterBootstrap.onSeek(state, seek)
          .then(now -> AddressExchange.sendNeighbours(now, from));
    } else if (message instanceof Message.Neighbours neighbours) {
      return AddressExchange.onNeighbours(state, neighbours);
    } else if (message instanceof Message.Refuse refuse) {
      return ClusterBootstrap.onRefuse(state, refuse);
    } else if (message instanceof Message.Elsewhere) {
      return ClusterBootstrap.onElsewhere(state);
    } else if (message instanceof Message.Prepare prepare) {
      return Voter.onPrepare(state, from, prepare);
    } else if (message instanceof Message.Promise promise) {
      return Proposer.onPromise(state, from, promise);
    } else if (message instanceof Message.Accept accept) {
      return Voter.onAccept(state, from, accept);
    } else if (message instanceof Message.Accepted accepted) {
      return Proposer.onAccepted(state, from, accepted);
    } else if (message instanceof Message.Reject reject) {
      return Proposer.onReject(state, reject);
    } else if (message instanceof Message.Commit commit) {
      return EpochInstaller.onDecided(state, commit.epoch());
    } else if (message instanceof Message.Farewell) {
      return MembershipWatcher.onProvedDead(state, from);
    }
    return receiveInEpoch(state, from, message);
  }

  private static Step receiveInEpoch(State state, NodeId from, Message message) {
    if (message instanceof Message.Report report) {
      return Leader.onReport(state, from, report);
    } else if (message instanceof Message.Move move) {
      return SegmentHolder.onMove(state, from, move);
    } else if (message instanceof Message.Yield command) {
      return SegmentHolder.onYield(state, from, command);
    } else if (message instanceof Message.Release release) {
      return Leader.onRelease(state, from, release);
    } else if (message instanceof Message.Grant grant) {
      return SegmentHolder.onGrant(state, from, grant);
    } else if (message instanceof Message.Held held) {
      return Leader.onHeld(state, from, held);
    } else if (message instanceof Message.Table table) {
      return SegmentHolder.onTable(state, from, table);
    } else if (message instanceof Message.Leaving leaving) {
      return Leaver.onLeaving(state, from, leaving);
    } else if (message instanceof Message.Drain drain) {
      return Drainer.onDrain(state, from, drain);
    } else if (message instanceof Message.Rebalance) {
      return Drainer.settle(state, from);
    }
    throw new IllegalArgumentException("unknown message " + message);
  }
}
