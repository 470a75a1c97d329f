package io.supervised.cdi;

import io.supervised.event.ClusterWide;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;

/**
 * Observes every {@link ClusterWide} event before all other observers, and passes it to the cluster. It is not built with a configurator,
 * because Weld would then wrap its exceptions.
 */
record ForwardingObserver(SupervisedRuntime runtime) implements ObserverMethod<Object> {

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
    return Set.of(ClusterWide.Literal.INSTANCE);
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
    runtime.forward(fired.getEvent(), fired.getMetadata(), false);
  }
}
