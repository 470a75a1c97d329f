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

/**
 * A synthetic observer that passes its events on. It is not built with a configurator,
 * because Weld would then wrap its exceptions.
 */
record ForwardingObserver(
    Class<?> bean,
    Type type,
    Set<Annotation> qualifiers,
    int priority,
    BiConsumer<Object, EventMetadata> target)
    implements ObserverMethod<Object> {

  /** Observes every event with a qualifier before all other observers. */
  ForwardingObserver(Annotation qualifier, BiConsumer<Object, EventMetadata> target) {
    this(SupervisedExtension.class, Object.class, Set.of(qualifier), Integer.MIN_VALUE, target);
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
  public void notify(EventContext<Object> fired) {
    target.accept(fired.getEvent(), fired.getMetadata());
  }
}
