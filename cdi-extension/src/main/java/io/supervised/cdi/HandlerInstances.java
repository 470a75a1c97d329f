package io.supervised.cdi;

import static java.util.Objects.requireNonNull;

import io.supervised.cdi.definition.HandlerBeans.Chosen;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.spi.Handlers;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives libraries the instances of the beans that the deployment has chosen for their handlers. Thread-safe. */
record HandlerInstances(
    Map<Class<?>, Chosen> chosen,
    Map<String, Optional<String>> settings,
    BeanManager container,
    ContainerAdapter adapter,
    ApplicationContexts contexts)
    implements Handlers {

  @Override
  public List<Class<?>> declaredBy(Class<? extends Annotation> stereotype) {
    return chosen.keySet().stream()
        .filter(type -> type.isAnnotationPresent(stereotype))
        .toList();
  }

  @Override
  public Optional<String> setting(String key) {
    return settings.getOrDefault(key, Optional.empty());
  }

  @Override
  public Class<?> beanClassOf(Class<?> handler) {
    return choiceFor(handler).type();
  }

  List<Class<?>> beanClasses() {
    return chosen.values().stream().<Class<?>>map(Chosen::type).toList();
  }

  @Override
  public <R extends @Nullable Object> R call(Class<?> handler, Use<R> use) throws Exception {
    Chosen choice = choiceFor(handler);
    contexts.awaitModule(choice.type(), () -> true);
    return call(choice.bean(), use);
  }

  private <T, R extends @Nullable Object> R call(Bean<T> bean, Use<R> use) throws Exception {
    if (bean.getScope() != Dependent.class) {
      return use.of(adapter.instanceOf(container, bean));
    }
    CreationalContext<T> creation = container.createCreationalContext(bean);
    T instance = bean.create(creation);
    try {
      return use.of(instance);
    } finally {
      bean.destroy(instance, creation);
    }
  }

  private Chosen choiceFor(Class<?> handler) {
    return requireNonNull(chosen.get(handler), handler::getName);
  }
}
