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
 * Observes every event with a qualifier before all other observers, and passes it on. It is not built with a configurator,
 * because Weld would then wrap its exceptions.
 */
record ForwardingObserver(Annotation qualifier, BiConsumer<Object, EventMetadata> target)
    implements ObserverMethod<Object> {

  @Override
  public Class<?> getBeanClass() {
    return SupervisedExtension.class;
  }

  @Override
  public Type getObservedType() {
    return Object.class;
  }

  @Override
  public Set<Annotation> getObservedQualifiers() {
    return Set.of(qualifier);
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
    return Integer.MIN_VALUE;
  }

  @Override
  public void notify(EventContext<Object> fired) {
    target.accept(fired.getEvent(), fired.getMetadata());
  }
}
