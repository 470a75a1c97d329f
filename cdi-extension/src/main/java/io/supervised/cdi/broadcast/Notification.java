package io.supervised.cdi.broadcast;

import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An event for an observer that is notified without the container. */
public record Notification(Object getEvent, Set<Annotation> getQualifiers)
    implements EventContext<Object>, EventMetadata {

  @Override
  public EventMetadata getMetadata() {
    return this;
  }

  @Override
  public @Nullable InjectionPoint getInjectionPoint() {
    return null;
  }

  @Override
  public Type getType() {
    return getEvent.getClass();
  }
}
