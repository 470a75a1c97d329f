package io.supervised.cdi.server;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Holds the object of a bean that is already resolved. */
final class ContainerObject<T> {

  private final Bean<T> bean;
  private final CreationalContext<T> context;
  private final @Nullable T object;

  @SuppressWarnings("unchecked") // the reference has the bean's type
  ContainerObject(BeanManager container, Bean<T> bean, Type type) {
    this.bean = bean;
    this.context = container.createCreationalContext(bean);
    this.object = (T) container.getReference(bean, type, context);
  }

  @Nullable
  T get() {
    return object;
  }

  /** Destroys a {@code @Dependent} object; the container manages all others. */
  void release() {
    if (object != null && bean.getScope() == Dependent.class) {
      bean.destroy(object, context);
    }
  }
}
