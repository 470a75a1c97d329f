package io.supervised.cdi;

import io.supervised.cdi.definition.ScheduleMapper;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The behaviour of {@link SupervisedRuntime} that depends on the container. The defaults suit a CDI Full container. */
public interface ContainerAdapter {

  /** The mappers for the container's own schedule annotations. */
  default List<ScheduleMapper> scheduleMappers() {
    return List.of();
  }

  /** Whether interceptors also run when a bean calls its own method. */
  default boolean interceptsSelfInvocation() {
    return false;
  }

  /** Whether the container learns the user of a call, and applies its own security annotations to every bean. */
  default boolean securesAllBeans() {
    return false;
  }

  /** Whether the container runs the application's tests, whose data must not outlive them. */
  default boolean runsTests() {
    return false;
  }

  /** The current instance of a bean that is not {@code @Dependent}. It is no client proxy, which a class with an injected constructor may lack. */
  default <T> Object instanceOf(BeanManager container, Bean<T> bean) {
    return container.getContext(bean.getScope()).get(bean, container.createCreationalContext(bean));
  }

  /** Notifies the synchronous observers of a cluster event on the current thread. */
  default void fire(BeanManager container, Object event, Annotation... qualifiers) {
    container.getEvent().select(qualifiers).fire(event);
  }

  /** Notifies the asynchronous observers of a cluster event. The stage fails if one of them throws. */
  default CompletionStage<?> fireAsync(
      BeanManager container, Executor executor, Object event, Annotation... qualifiers) {
    return container
        .getEvent()
        .select(qualifiers)
        .fireAsync(event, NotificationOptions.ofExecutor(executor));
  }
}
