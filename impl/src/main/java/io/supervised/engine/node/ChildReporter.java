package io.supervised.engine.node;

import io.supervised.engine.child.activation.ActivationListener;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.ChildStopped;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.handoff.OpeningSegments;
import io.supervised.event.ChildEvent;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Forwards the lifecycle events of children to their segments, the listener and waiting calls. The host, the segments and the calls are created
 * after it, and are accessed only when an event is reported.
 *
 * @param forget removes a child from its host
 * @param callable notifies the calls that wait for a child
 * @param startFailed does so on the thread of the calls
 */
record ChildReporter(
    SupervisorListener listener,
    EventDispatcher events,
    OpeningSegments opening,
    Supplier<ActivationListener> segments,
    Consumer<LiveChild> forget,
    Consumer<String> callable,
    Consumer<String> startFailed)
    implements ActivationListener {

  @Override
  public void starting(LiveChild child) {
    opening.starting(child);
  }

  @Override
  public void started(LiveChild child) {
    opening.startFinished(child);
    segments.get().started(child);
    if (listener.watchesActivations()) {
      events.postChildEvent(new ChildStarted(event(child)));
    }
  }

  @Override
  public void callable(LiveChild child) {
    callable.accept(child.plan().name());
  }

  @Override
  public CompletionStage<Boolean> tick(LiveChild child, String method, Instant time) {
    return segments.get().tick(child, method, time);
  }

  @Override
  public CompletionStage<Boolean> terminate(LiveChild child) {
    return segments.get().terminate(child);
  }

  @Override
  public CompletionStage<Boolean> ending(LiveChild child) {
    return segments.get().ending(child);
  }

  @Override
  public CompletionStage<OptionalLong> use(LiveChild child) {
    return segments.get().use(child);
  }

  @Override
  public void ended(LiveChild child, ActivationOutcome ending) {
    forget.accept(child);
    opening.startFinished(child);
    if (ending.activeMillis() >= 0 && listener.watchesActivations()) {
      events.postChildEvent(new ChildStopped(event(child)));
    }
    segments.get().ended(child, ending);
    if (ending.activeMillis() < 0) {
      startFailed.accept(child.plan().name());
    }
  }

  private static ChildEvent event(LiveChild child) {
    return new ChildEvent(child.plan().name(), child.bean().name(), child.node(), child.token());
  }
}
