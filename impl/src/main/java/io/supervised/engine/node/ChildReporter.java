package io.supervised.engine.node;

import io.supervised.engine.child.activation.ActivationListener;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.timer.DeclaredTimers;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.ChildStopped;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.handoff.OpeningSegments;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.segment.entity.SegmentPassivation;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.event.ChildEvent;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Forwards the lifecycle events of children to their segments, the listener and waiting calls. The host, the segments and the calls are created
 * after it, and are accessed only when an event is reported.
 *
 * @param forget removes an activation from its host
 * @param becameCallable notifies the calls that wait for a child
 * @param startFailed does so on the thread of the calls
 */
record ChildReporter(
    SupervisorListener listener,
    NodeEventFeed nodeEvents,
    Supplier<SegmentHost> segments,
    Consumer<LiveChild> forget,
    Consumer<String> becameCallable,
    EventDispatcher events,
    OpeningSegments opening,
    Consumer<String> startFailed)
    implements ActivationListener {

  @Override
  public void starting(LiveChild child) {
    opening.starting(child);
    nodeEvents.starting(child);
  }

  @Override
  public void started(LiveChild child) {
    opening.startFinished(child);
    DeclaredTimers.logPauses(child.plan());
    segments.get().table().on(child.plan().segment(), segment -> {
      segment.started(child.plan().name(), child.token());
      if (child.plan().usedUntil() == EntityFacts.EXPIRED) {
        new SegmentPassivation(segment).expireIfOverdue(child.plan().name());
      }
    });
    if (listener.watchesActivations()) {
      events.postChildEvent(new ChildStarted(event(child)));
    }
  }

  @Override
  public void callable(LiveChild child) {
    becameCallable.accept(child.plan().name());
  }

  @Override
  public CompletionStage<Boolean> tick(LiveChild child, String method, Instant time) {
    return ask(
        child, false, (held, name) -> held.segment().tick(name, child.token(), method, time));
  }

  @Override
  public CompletionStage<Boolean> terminate(LiveChild child) {
    return ask(child, false, (held, name) -> held.terminateItself(name, child.token()));
  }

  @Override
  public CompletionStage<Boolean> ending(LiveChild child) {
    return ask(child, false, (held, name) -> held.ending(name, child.token()));
  }

  @Override
  public CompletionStage<OptionalLong> use(LiveChild child) {
    return ask(child, OptionalLong.empty(), (held, name) -> held.use(name, child.token()));
  }

  @Override
  public void ended(LiveChild child, ActivationOutcome ending) {
    forget.accept(child);
    nodeEvents.ended(child);
    opening.startFinished(child);
    if (ending.activeMillis() >= 0 && listener.watchesActivations()) {
      events.postChildEvent(new ChildStopped(event(child)));
    }
    String name = child.plan().name();
    int segment = child.plan().segment();
    segments.get().table().on(segment, held -> held.ended(name, child.token(), ending));
    if (ending.activeMillis() < 0) {
      startFailed.accept(name);
    }
  }

  private <T> CompletionStage<T> ask(
      LiveChild child,
      T absent,
      BiFunction<SegmentPassivation, String, CompletionStage<T>> question) {
    String name = child.plan().name();
    int segment = child.plan().segment();
    var table = segments.get().table();
    return table.ask(segment, absent, held -> question.apply(new SegmentPassivation(held), name));
  }

  private static ChildEvent event(LiveChild child) {
    return new ChildEvent(child.plan().name(), child.bean().name(), child.node(), child.token());
  }
}
