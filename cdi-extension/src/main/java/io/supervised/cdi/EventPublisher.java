package io.supervised.cdi;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.cdi.broadcast.Received;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.base.thread.Lazy;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.event.ChildCrashed;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildGivenUp;
import io.supervised.event.ChildMoved;
import io.supervised.event.ChildStarted;
import io.supervised.event.ChildStopped;
import io.supervised.event.ClusterWide;
import io.supervised.event.CrashEvent;
import io.supervised.event.DuplicateResolved;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import io.supervised.event.QuorumLost;
import io.supervised.event.QuorumRegained;
import io.supervised.event.StateDiscarded;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Notifies CDI observers of events: asynchronous ones on a dedicated thread, synchronous ones on the supervisor's event thread, both in
 * order and in the application's contexts. A slow asynchronous observer does not delay synchronous ones; a synchronous observer that blocks
 * delays later events for all.
 */
final class EventPublisher implements SupervisorListener {

  /** Stands for all events of its class when observers are resolved. */
  private static final ChildEvent ANY_CHILD =
      new ChildEvent("", "", new ClusterNode("", new UUID(0, 0)), new Token(0, "", 0, 0));

  private static final ScopedValue<Object> FIRING = ScopedValue.newInstance();

  private final BeanManager container;
  private final ContainerAdapter adapter;
  private final Executor asynchronous;
  private final Executor contexts;
  private final Map<Set<Annotation>, Boolean> observed = new ConcurrentHashMap<>();

  /** Every start and stop asks for it, and annotation literals compute their hash codes by reflection. */
  private final Lazy<Boolean> watchesActivations =
      new Lazy<>(() -> isObserved(ANY_CHILD, ChildStarted.Literal.INSTANCE)
          || isObserved(ANY_CHILD, ChildStopped.Literal.INSTANCE));

  /**
   * Creates a publisher for the observers of a container.
   *
   * @param asynchronous runs the asynchronous observers
   * @param contexts runs a task immediately, in the application's contexts
   */
  EventPublisher(
      BeanManager container, ContainerAdapter adapter, Executor asynchronous, Executor contexts) {
    this.container = container;
    this.adapter = adapter;
    this.asynchronous = task -> asynchronous.execute(() -> contexts.execute(task));
    this.contexts = contexts;
  }

  @Override
  public void onEvent(SupervisorEvent event) {
    switch (event) {
      case SupervisorEvent.NodeUp up -> publish(up.node(), NodeUp.Literal.INSTANCE);
      case SupervisorEvent.NodeDown down -> publish(down.node(), NodeDown.Literal.INSTANCE);
      case SupervisorEvent.QuorumLost lost -> publish(lost.quorum(), QuorumLost.Literal.INSTANCE);
      case SupervisorEvent.QuorumRegained regained ->
        publish(regained.quorum(), QuorumRegained.Literal.INSTANCE);
      case SupervisorEvent.DuplicateResolved resolved ->
        publish(resolved.duplicate(), DuplicateResolved.Literal.INSTANCE);
      case SupervisorEvent.StateDiscarded discarded ->
        publish(discarded.state(), StateDiscarded.Literal.INSTANCE);
      case SupervisorEvent.ChildStarted started ->
        publish(started.child(), ChildStarted.Literal.INSTANCE);
      case SupervisorEvent.ChildStopped stopped ->
        publish(stopped.child(), ChildStopped.Literal.INSTANCE);
      case SupervisorEvent.ChildCrashed crashed ->
        publish(crashed.crash(), ChildCrashed.Literal.INSTANCE);
      case SupervisorEvent.ChildGivenUp ended ->
        publish(ended.givenUp(), ChildGivenUp.Literal.INSTANCE);
      case SupervisorEvent.ChildMoved moved -> publish(moved.move(), ChildMoved.Literal.INSTANCE);
      default -> onClusterWideEvent(event);
    }
  }

  private void onClusterWideEvent(SupervisorEvent event) {
    if (event instanceof SupervisorEvent.StartedAnywhere started) {
      publishAnywhere(started.child(), ChildStarted.Literal.INSTANCE);
    } else if (event instanceof SupervisorEvent.StoppedAnywhere stopped) {
      publishAnywhere(stopped.child(), ChildStopped.Literal.INSTANCE);
    } else if (event instanceof SupervisorEvent.CrashedAnywhere crashed) {
      publishAnywhere(crashed.crash(), ChildCrashed.Literal.INSTANCE);
    } else if (event instanceof SupervisorEvent.GivenUpAnywhere ended) {
      publishAnywhere(ended.givenUp(), ChildGivenUp.Literal.INSTANCE);
    } else if (event instanceof SupervisorEvent.MovedAnywhere moved) {
      publishAnywhere(moved.move(), ChildMoved.Literal.INSTANCE);
    }
  }

  @Override
  public boolean watchesActivations() {
    return watchesActivations.get();
  }

  @Override
  public NodeObservers nodeObservers(Class<?> bean) {
    return new NodeObservers(
        ClusterObservers.methodsOf(bean, NodeUp.class),
        ClusterObservers.methodsOf(bean, NodeDown.class));
  }

  @Override
  public boolean watchesCluster() {
    return isObservedAnywhere(ANY_CHILD, ChildStarted.Literal.INSTANCE)
        || isObservedAnywhere(ANY_CHILD, ChildStopped.Literal.INSTANCE)
        || isObservedAnywhere(
            new CrashEvent(ANY_CHILD, "", Optional.empty(), 0, Optional.empty()),
            ChildCrashed.Literal.INSTANCE)
        || isObservedAnywhere(new GivenUpEvent(ANY_CHILD, "", 0), ChildGivenUp.Literal.INSTANCE)
        || isObservedAnywhere(
            new MoveEvent(ANY_CHILD, ANY_CHILD.node()), ChildMoved.Literal.INSTANCE);
  }

  private void publish(Object event, Annotation... kind) {
    if (!isObserved(event, kind)) {
      return;
    }
    adapter
        .fireAsync(container, asynchronous, event, kind)
        .whenComplete((done, failed) -> log(failed));
    contexts.execute(() -> {
      try {
        ScopedValue.where(FIRING, event).run(() -> adapter.fire(container, event, kind));
      } catch (RuntimeException | Error failed) { // from an unguarded observer
        ExtensionLog.LOG.observerFailed(event.getClass().getSimpleName(), event, failed);
      }
    });
  }

  /** Whether this thread fires the event for the supervisor, and not for the application. */
  static boolean isFiring(Object event) {
    return FIRING.isBound() && event.equals(FIRING.get());
  }

  /**
   * Asks the container once per kind of event, however many children start: the set of observers is fixed, and all events of a kind have
   * the same class.
   */
  private boolean isObserved(Object event, Annotation... kind) {
    return observed.computeIfAbsent(
        Set.of(kind), none -> !container.resolveObserverMethods(event, kind).isEmpty());
  }

  private static void log(@Nullable Throwable failed) {
    if (failed instanceof CompletionException several && several.getSuppressed().length > 0) {
      List.of(several.getSuppressed()).forEach(ExtensionLog.LOG::asyncObserverFailed);
    } else if (failed != null) {
      ExtensionLog.LOG.asyncObserverFailed(Futures.unwrap(failed));
    }
  }

  private void publishAnywhere(Object event, Annotation kind) {
    if (isObservedAnywhere(event, kind)) {
      publish(event, kind, ClusterWide.Literal.INSTANCE);
    }
  }

  private boolean isObservedAnywhere(Object event, Annotation kind) {
    return container
        .resolveObserverMethods(
            event, kind, ClusterWide.Literal.INSTANCE, Received.Literal.INSTANCE)
        .stream()
        .anyMatch(ClusterObservers::isClusterWide);
  }
}
