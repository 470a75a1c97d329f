package io.supervised.engine.node;

import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Effect.CloseSegment;
import io.supervised.engine.core.message.Effect.DuplicateResolved;
import io.supervised.engine.core.message.Effect.LeaseValid;
import io.supervised.engine.core.message.Effect.OpenSegment;
import io.supervised.engine.core.message.Effect.Reach;
import io.supervised.engine.core.message.Effect.RetryAfter;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Input.RetryDue;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.Leased;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.LeaseGate;
import io.supervised.engine.node.loop.TieBreakerClient;
import io.supervised.engine.node.schedule.TaskTimer;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.event.DuplicateEvent;
import java.util.function.Consumer;

/** Performs the effects that the core has decided: sends, starts, stops and notifications. Runs on the event loop, so it never blocks. */
record EffectPerformer(
    EventLoop loop,
    Connections connections,
    TieBreakerClient tieBreaker,
    SegmentHost segments,
    TaskTimer timer,
    LeaseGate gate,
    EventDispatcher events,
    MembershipEffects membership)
    implements Consumer<Effect> {

  @Override
  public void accept(Effect effect) {
    switch (effect) {
      case Send send -> send(send);
      case LeaseValid valid -> {
        long since = System.nanoTime();
        gate.validUntil(valid.until());
        events.postChildEvent(new Leased(since, valid.until().mono()));
      }
      case OpenSegment open -> segments.open(open.segment(), open.token());
      case CloseSegment close -> segments.close(close.segment());
      case AwaitIdle request -> segments.awaitIdle(request);
      case RetryAfter retry -> {
        RetryDue due = new RetryDue(retry.segment(), retry.token());
        timer.after(retry.millis(), () -> loop.post(due));
      }
      case DuplicateResolved duplicate -> report(duplicate);
      case Effect.Heartbeat heartbeat ->
        connections.registration().ifPresent(own -> own.send(heartbeat));
      case Reach reach -> connections.network().addAddresses(reach.addresses());
      default -> membership.perform(effect);
    }
  }

  private void send(Send send) {
    if (send.to().equals(NodeId.TIE_BREAKER)) {
      tieBreaker.ask(send.message());
    } else {
      connections.network().send(send.to(), send.message());
    }
  }

  private void report(DuplicateResolved duplicate) {
    segments.runsElsewhere(duplicate.segment());
    segments.forEachActive(duplicate.segment(), child -> {
      DuplicateEvent event = new DuplicateEvent(
          child.name(), child.bean(), child.node(), child.token(), duplicate.stays());
      EngineLog.LOG.duplicateResolved(
          child.name(), connections.self().name(), event.stopped(), event.stays());
      events.postNodeEvent(new SupervisorEvent.DuplicateResolved(event));
    });
  }
}
