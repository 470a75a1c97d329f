package io.supervised.cdi.repetition;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Passes the call of an entity to its own stub through a client proxy. Weld would otherwise take it for a call on
 * {@code this}, and skip its interceptors. Quarkus intercepts those too, and does not have this bean.
 */
@ApplicationScoped
public class ProxiedCalls {

  public @Nullable Object invoke(Instance instance, Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    return instance.invoke(method, arguments);
  }
}
