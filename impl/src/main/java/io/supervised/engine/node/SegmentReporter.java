package io.supervised.engine.node;

import io.supervised.Token;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Input.SegmentIdle;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.ChildCrashed;
import io.supervised.engine.node.event.SupervisorEvent.ChildGivenUp;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved.Reason;
import io.supervised.engine.node.handoff.HandoffLog;
import io.supervised.engine.node.handoff.HandoffReasons;
import io.supervised.engine.node.handoff.OpeningSegments;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.segment.SegmentEvents;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Forwards the events of segments to the core, the listener, the log of handoffs, observers and waiting calls.
 *
 * @param startFailed notifies the calls that wait for a child
 */
record SegmentReporter(
    EventLoop loop,
    ChildNames names,
    List<WriteObserver> writeObservers,
    EventDispatcher events,
    OpeningSegments opening,
    HandoffLog handoffs,
    HandoffReasons handoffReasons,
    DiscardedStateDetector discarded,
    Consumer<String> startFailed)
    implements SegmentEvents {

  @Override
  public void stateDiscarded(String key, ChildEntry state) {
    discarded.report(Map.of(key, EntryCodec.of(state)));
  }

  @Override
  public void crashed(CrashEvent event) {
    events.postChildEvent(new ChildCrashed(event));
  }

  @Override
  public void givenUp(GivenUpEvent event) {
    events.postChildEvent(new ChildGivenUp(event));
    startFailed.accept(event.child().name());
  }

  @Override
  public void moved(MoveEvent event, Instant startedAt, boolean requested) {
    Reason reason = requested ? Reason.REQUEST : handoffReasons.of(event.from());
    events.postChildEvent(new ChildMoved(event, reason, startedAt));
  }

  @Override
  public void opened(int segment, Token token) {
    opening.opened(segment, token);
    writeObservers.forEach(
        observer -> observer.onOpened(child -> names.segmentOf(child) == segment));
  }

  @Override
  public void written(String child) {
    writeObservers.forEach(observer -> observer.onWritten(child));
  }

  @Override
  public void closed(int segment, Token token) {
    opening.closed(segment, token);
  }

  @Override
  public void childrenStarting(int segment, int children, boolean again) {
    handoffs.arrived(segment, children, again);
  }

  @Override
  public void childrenStopping(int segment, int children) {
    handoffs.departing(segment, children);
  }

  @Override
  public void idle(AwaitIdle request) {
    loop.post(new SegmentIdle(request));
  }
}
