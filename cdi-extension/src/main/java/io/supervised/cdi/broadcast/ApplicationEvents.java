package io.supervised.cdi.broadcast;

import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Passes the events that the application fires with {@link ClusterWide} to the engine, and those that the engine delivers to the
 * application's observers. The container must not notify these observers itself. Thread-safe.
 */
public final class ApplicationEvents {

  private final Supplier<ClusterSupervisor> supervisor;
  private final CreationContext frames;
  private final EventTags tags = new EventTags();
  private final List<ObserverMethod<?>> observers = new CopyOnWriteArrayList<>();
  private final Set<Type> types = ConcurrentHashMap.newKeySet();

  /** The bean class of the observers that pass events to {@link #forward}. */
  public interface Forwarder {}

  public ApplicationEvents(Supplier<ClusterSupervisor> supervisor, CreationContext frames) {
    this.supervisor = supervisor;
    this.frames = frames;
  }

  /** Why an observer cannot receive the application's cluster-wide events; empty if it can. */
  public static Optional<String> objection(ObserverMethod<?> observer) {
    String bean = observer.getBeanClass().getName();
    String type = observer.getObservedType().getTypeName();
    if (observer.isAsync()) {
      return Optional.of(ExtensionLog.LOG.asyncClusterObserver(type, bean));
    } else if (observer.getTransactionPhase() != TransactionPhase.IN_PROGRESS) {
      return Optional.of(ExtensionLog.LOG.transactionalClusterObserver(type, bean));
    } else if (tagsOf(observer).isEmpty()) {
      return Optional.of(ExtensionLog.LOG.inexactClusterObserver(type, bean));
    }
    return Optional.empty();
  }

  static Optional<Set<String>> tagsOf(ObserverMethod<?> observer) {
    return EventTags.ofObserver(observer.getObservedType(), observer.getObservedQualifiers());
  }

  /** Subscribes an observer against which there is no {@link #objection}. */
  public void subscribe(ObserverMethod<?> observer) {
    observers.add(observer);
    types.add(observer.getObservedType());
  }

  /** Allows the type of an injected event, which only other nodes may observe. */
  public void see(InjectionPoint point) {
    if (point.getType() instanceof ParameterizedType generic
        && generic.getRawType() == Event.class
        && point.getQualifiers().contains(ClusterWide.Literal.INSTANCE)) {
      types.add(generic.getActualTypeArguments()[0]);
    }
  }

  /** The contexts are those of the application, in which the observers run. */
  public Subscriptions subscriptions(
      BeanManager container, ApplicationContexts contexts, DurableObservers durable) {
    ObserverContexts isolated = new ObserverContexts(container, contexts);
    return new Subscriptions(
        observers.stream()
            .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
            .map(observer -> new Subscriptions.Observer(
                observer.getBeanClass().getName(),
                tagsOf(observer).orElseThrow(),
                event -> notifyOrLog(observer, event, isolated)))
            .toList(),
        Set.copyOf(types),
        durable);
  }

  private static void notifyOrLog(
      ObserverMethod<?> observer, Object event, ObserverContexts contexts) {
    try {
      contexts.notify(observer, event);
    } catch (RuntimeException | Error failed) {
      ExtensionLog.LOG.observerFailed(
          observer.getBeanClass().getName(), event.getClass().getName(), failed);
    }
  }

  /** Sends an event that the application has fired, as the child whose code runs on this thread, if there is one. */
  public void forward(Object event, EventMetadata metadata) {
    AccessGuard.check(() -> "a cluster-wide event");
    supervisor
        .get()
        .broadcast(
            event,
            tags.ofEvent(event, metadata.getType(), metadata.getQualifiers()),
            frames.child());
  }

  /** Fails the stage of {@code fireAsync}, and logs that too, because few callers look at the stage. */
  public static void refuseAsync(Object event) {
    RuntimeException refused = ExtensionLog.LOG.firedAsync(event.getClass().getName());
    ExtensionLog.LOG.error(refused.getMessage());
    throw refused;
  }
}
