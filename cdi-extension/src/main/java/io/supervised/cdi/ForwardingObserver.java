package io.supervised.cdi;

import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A synthetic observer that passes its events on. It is not built with a configurator, because Weld would then wrap its exceptions, and
 * ignore {@link #notify(Object)}.
 */
record ForwardingObserver<T>(
    Class<?> bean,
    Type type,
    Set<Annotation> qualifiers,
    int priority,
    Consumer<EventContext<T>> target)
    implements ObserverMethod<T> {

  /** Observes every event with a qualifier before all other observers. */
  static ObserverMethod<Object> first(
      Annotation qualifier, BiConsumer<Object, EventMetadata> target) {
    return new ForwardingObserver<>(
        SupervisedExtension.class,
        Object.class,
        Set.of(qualifier),
        Integer.MIN_VALUE,
        fired -> target.accept(fired.getEvent(), fired.getMetadata()));
  }

  @Override
  public Class<?> getBeanClass() {
    return bean;
  }

  @Override
  public Type getObservedType() {
    return type;
  }

  @Override
  public Set<Annotation> getObservedQualifiers() {
    return qualifiers;
  }

  @Override
  public Reception getReception() {
    return Reception.ALWAYS;
  }

  @Override
  public TransactionPhase getTransactionPhase() {
    return TransactionPhase.IN_PROGRESS;
  }

  @Override
  public int getPriority() {
    return priority;
  }

  @Override
  public void notify(EventContext<T> fired) {
    target.accept(fired);
  }

  /** WildFly wraps the observers of the start and end of an EAR's modules, and calls only this method, whose default does nothing. */
  @Override
  public void notify(T event) {
    target.accept(new EventContext<>() {
      @Override
      public T getEvent() {
        return event;
      }

      @Override
      public EventMetadata getMetadata() {
        throw new UnsupportedOperationException("the container has passed no metadata");
      }
    });
  }
}
