package io.supervised.cdi.server;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** An object of the container, without the handles that CDI 4 has for it and CDI 3 has not. */
final class ContainerObject<T> {

  private final Bean<T> bean;
  private final CreationalContext<T> context;
  private final @Nullable T object;

  @SuppressWarnings("unchecked") // what the bean makes is of its type
  ContainerObject(BeanManager container, Bean<T> bean, Type type) {
    this.bean = bean;
    this.context = container.createCreationalContext(bean);
    this.object = (T) container.getReference(bean, type, context);
  }

  @Nullable
  T get() {
    return object;
  }

  /** Lets go of an object that nobody else has; any other one the container keeps. */
  void release() {
    if (object != null && bean.getScope() == Dependent.class) {
      bean.destroy(object, context);
    }
  }
}
