package io.supervised.cdi.inject;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.inject.Scope;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/**
 * The scope of the {@code ChildContext} that a child injects. It is not {@code @Dependent}, because the container tracks each dependent
 * object with the instance that it is injected into, and there may be a million of these.
 */
@Scope
@Target({TYPE, METHOD})
@Retention(RUNTIME)
public @interface ChildScoped {

  /** Asks the bean each time. The result ends with the child; the container does not destroy it. */
  final class Always implements Context {

    @Override
    public Class<? extends Annotation> getScope() {
      return ChildScoped.class;
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> context) {
      return bean.create(context);
    }

    @Override
    public <T> @Nullable T get(Contextual<T> bean) {
      return null;
    }

    @Override
    public boolean isActive() {
      return true;
    }
  }
}
