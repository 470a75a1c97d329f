package io.supervised.cdi.quarkus;

import io.supervised.cdi.ContainerLocator;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The context of {@link StubScoped}. Quarkus generates a subclass. Thread-safe. */
public class StubContext implements AlterableContext {

  private final Map<Contextual<?>, Object> stubs = new ConcurrentHashMap<>();

  @Override
  public Class<? extends Annotation> getScope() {
    return StubScoped.class;
  }

  @Override
  public <T> T get(Contextual<T> bean, CreationalContext<T> unused) {
    return get(bean);
  }

  @Override
  @SuppressWarnings("unchecked") // a stub extends the class of its bean
  public <T> T get(Contextual<T> bean) {
    Object stub = stubs.get(bean);
    if (stub == null) {
      QuarkusNode node = ContainerLocator.find(QuarkusNode.class).orElseThrow();
      stub = node.runtime().stub(((Bean<T>) bean).getBeanClass());
      stubs.put(bean, stub);
    }
    return (T) stub;
  }

  @Override
  public void destroy(Contextual<?> bean) {
    // The supervisor decides when a child stops.
  }

  @Override
  public boolean isActive() {
    return true;
  }
}
