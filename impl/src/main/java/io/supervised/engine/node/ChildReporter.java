package io.supervised.engine.node;

import io.supervised.Token;
import io.supervised.engine.child.activation.ActivationListener;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentIdle;
import io.supervised.engine.node.event.SupervisorEvent.ChildCrashed;
import io.supervised.engine.node.event.SupervisorEvent.ChildGivenUp;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved.Reason;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.ChildStopped;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.segment.SegmentEvents;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards the lifecycle events of children and segments to the segments, the core, the listener and waiting calls. */
final class ChildReporter implements ActivationListener, SegmentEvents {

  private final NodeWiring node;
  private final Map<Integer, Long> openSince = new ConcurrentHashMap<>();

  /** Accesses the parts of the node only when an event is reported. */
  ChildReporter(NodeWiring node) {
    this.node = node;
  }

  @Override
  public void stateDiscarded(String key, ChildEntry state) {
    node.discarded.report(Map.of(key, EntryCodec.of(state)));
  }

  @Override
  public void starting(LiveChild child) {
    node.opening.starting(child);
  }

  @Override
  public void started(LiveChild child) {
    node.opening.startFinished(child);
    node.segments.reports().started(child);
    if (node.plan.listener().watchesActivations()) {
      node.events.postChildEvent(new ChildStarted(event(child)));
    }
  }

  @Override
  public void callable(LiveChild child) {
    node.calls.onStartOutcome(child.plan().name());
  }

  @Override
  public CompletionStage<Boolean> tick(LiveChild child, String method, Instant time) {
    return node.segments.reports().tick(child, method, time);
  }

  @Override
  public CompletionStage<Boolean> terminate(LiveChild child) {
    return node.segments.reports().terminate(child);
  }

  @Override
  public CompletionStage<OptionalLong> use(LiveChild child) {
    return node.segments.reports().use(child);
  }

  @Override
  public void ended(LiveChild child, ActivationOutcome ending) {
    node.host.forget(child);
    node.opening.startFinished(child);
    if (ending.activeMillis() >= 0 && node.plan.listener().watchesActivations()) {
      node.events.postChildEvent(new ChildStopped(event(child)));
    }
    node.segments.reports().ended(child, ending);
    if (ending.activeMillis() < 0) {
      notifyWaitingCalls(child.plan().name());
    }
  }

  @Override
  public void crashed(CrashEvent event) {
    node.events.postChildEvent(new ChildCrashed(event));
  }

  @Override
  public void givenUp(GivenUpEvent event) {
    node.events.postChildEvent(new ChildGivenUp(event));
    notifyWaitingCalls(event.child().name());
  }

  private void notifyWaitingCalls(String child) {
    node.callTimer.after(0, () -> node.calls.onStartOutcome(child));
  }

  @Override
  public void moved(MoveEvent event, Instant startedAt, boolean requested) {
    Reason reason = requested ? Reason.REQUEST : node.handoffReasons.of(event.from());
    node.events.postChildEvent(new ChildMoved(event, reason, startedAt));
  }

  @Override
  public void opened(int segment, Token token) {
    openSince.put(segment, node.clock.get().mono());
    node.opening.opened(segment, token);
    node.calls.watches().onOpened(child -> node.names.segmentOf(child) == segment);
  }

  @Override
  public void written(String child) {
    node.calls.watches().onWritten(child);
  }

  @Override
  public void closed(int segment, Token token) {
    node.opening.closed(segment);
    Long since = openSince.remove(segment);
    long openMillis = since == null ? 0 : node.clock.get().mono() - since;
    node.loop.post(new SegmentClosed(segment, token, openMillis));
  }

  @Override
  public void childrenStarting(int segment, int children, boolean again) {
    node.handoffs.arrived(segment, children, again);
  }

  @Override
  public void childrenStopping(int segment, int children) {
    node.handoffs.departing(segment, children);
  }

  @Override
  public void idle(AwaitIdle request) {
    node.loop.post(new SegmentIdle(request));
  }

  private static ChildEvent event(LiveChild child) {
    return new ChildEvent(child.plan().name(), child.bean().name(), child.node(), child.token());
  }
}
