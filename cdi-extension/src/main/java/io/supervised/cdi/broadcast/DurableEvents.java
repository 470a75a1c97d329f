package io.supervised.cdi.broadcast;

import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes the events that children fire with {@link Durable} to their ledgers, and those that the ledgers deliver to the application's observers.
 * The container must not notify these observers itself. Thread-safe.
 */
public final class DurableEvents {

  private final Supplier<ClusterSupervisor> supervisor;
  private final CreationContext frames;
  private final EventTags tags = new EventTags();
  private final List<ObserverMethod<?>> observers = new CopyOnWriteArrayList<>();
  private final Set<Type> types = ConcurrentHashMap.newKeySet();
  private final Set<Annotation> qualifiers = ConcurrentHashMap.newKeySet();

  // not static: containers in one JVM must not share it
  private final ScopedValue<EventDelivery> current = ScopedValue.newInstance();

  public DurableEvents(Supplier<ClusterSupervisor> supervisor, CreationContext frames) {
    this.supervisor = supervisor;
    this.frames = frames;
  }

  /**
   * Subscribes an observer if it asks for durable events, and returns whether it does.
   *
   * @param scope of the bean that declares the observer
   * @param errors receives the reason why it cannot observe them
   */
  public boolean subscribe(
      ObserverMethod<?> observer,
      Class<? extends Annotation> scope,
      boolean usesMetadata,
      Consumer<String> errors) {
    if (!observer.getObservedQualifiers().contains(Durable.Literal.INSTANCE)
        || ApplicationEvents.Forwarder.class.isAssignableFrom(observer.getBeanClass())) {
      return false;
    } else if (usesMetadata || !isSuitable(observer, scope)) {
      errors.accept(DurableLog.LOG.unsuitableDurableObserver(
          observer.getObservedType().getTypeName(), observer.getBeanClass().getName()));
    } else {
      observers.add(observer);
      types.add(observer.getObservedType());
      qualifiers.addAll(observer.getObservedQualifiers());
    }
    return true;
  }

  /** The container would silently skip a conditional observer, or one whose session is not active. */
  private static boolean isSuitable(ObserverMethod<?> observer, Class<? extends Annotation> scope) {
    NormalScope normal = scope.getAnnotation(NormalScope.class);
    return !observer.isAsync()
        && observer.getTransactionPhase() == TransactionPhase.IN_PROGRESS
        && observer.getReception() == Reception.ALWAYS
        && !observer.getObservedQualifiers().contains(ClusterWide.Literal.INSTANCE)
        && ApplicationEvents.tagsOf(observer).isPresent()
        && (normal == null || !normal.passivating());
  }

  /** Allows the type of an injected event. */
  public void see(InjectionPoint point) {
    if (point.getType() instanceof ParameterizedType generic
        && generic.getRawType() == Event.class
        && point.getQualifiers().contains(Durable.Literal.INSTANCE)) {
      types.add(generic.getActualTypeArguments()[0]);
      qualifiers.addAll(point.getQualifiers());
    }
  }

  /** The contexts are those of the application, in which the observers run. */
  public DurableObservers observers(BeanManager container, ApplicationContexts contexts) {
    ObserverContexts isolated = new ObserverContexts(container, contexts);
    return new DurableObservers(
        observers.stream()
            .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
            .map(observer -> new DurableObservers.Observer(
                ApplicationEvents.tagsOf(observer).orElseThrow(),
                (event, delivery) ->
                    notify(delivery, () -> isolated.notifyDurably(observer, event))))
            .toList(),
        Set.copyOf(types),
        event -> tags.ofEvent(event, event.getClass(), Set.of()),
        new StoredTags(types, qualifiers, Thread.currentThread().getContextClassLoader()));
  }

  private void notify(EventDelivery delivery, Runnable notification) {
    try {
      ScopedValue.where(current, delivery).run(notification);
    } catch (RuntimeException failed) {
      // OpenWebBeans wraps what the observer has thrown.
      throw failed.getCause() instanceof InvocationTargetException wrapper
              && wrapper.getCause() instanceof RuntimeException thrown
          ? thrown
          : failed;
    }
  }

  /** The delivery whose observer runs on this thread. */
  public EventDelivery delivery() {
    return current.orElseThrow(DurableLog.LOG::noDelivery);
  }

  /** Enters an event in the ledger of the child whose code runs on this thread. */
  public void forward(Object event, EventMetadata metadata) {
    supervisor
        .get()
        .fireDurably(
            event,
            tags.ofEvent(event, metadata.getType(), metadata.getQualifiers()),
            frames.child());
  }

  /** As {@link ApplicationEvents#refuseAsync}. */
  public static void refuseAsync(Object event) {
    RuntimeException refused = DurableLog.LOG.durableFiredAsync(event.getClass().getName());
    DurableLog.LOG.error(refused.getMessage());
    throw refused;
  }
}
