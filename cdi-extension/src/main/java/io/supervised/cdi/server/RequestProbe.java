package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tests whether the current thread has a request context. CDI 4.0 says no only by an exception, so cheaper methods are tried first. */
final class RequestProbe {

  private final BeanManager container;
  private final @Nullable Method query;

  RequestProbe(BeanManager container) {
    this.container = container;
    this.query = method(container.getClass(), "isContextActive") // Weld
        .or(() -> method(BeanManager.class, "getContexts")) // CDI 4.1
        .orElse(null);
  }

  private static Optional<Method> method(Class<?> type, String name) {
    try {
      return Optional.of(type.getMethod(name, Class.class)).filter(Method::trySetAccessible);
    } catch (NoSuchMethodException | LinkageError absent) {
      return Optional.empty();
    }
  }

  boolean isActive() {
    if (query != null) {
      try {
        Object answer = query.invoke(container, RequestScoped.class);
        return answer instanceof Collection<?> contexts
            ? contexts.stream().anyMatch(context -> ((Context) context).isActive())
            : Boolean.TRUE.equals(answer);
      } catch (ReflectiveOperationException unsupported) {
        ExtensionLog.LOG.trace("Falling back to BeanManager.getContext", unsupported);
      }
    }
    try {
      return container.getContext(RequestScoped.class).isActive();
    } catch (ContextNotActiveException | IllegalStateException inactiveOrShutDown) {
      return false;
    }
  }
}
