package io.supervised.engine.child.bean;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** A decorator that forwards to another instance. */
public interface ForwardingInstance extends Instance {

  /** The wrapped instance. */
  Instance instance();

  @Override
  default @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    return instance().invoke(method, arguments);
  }

  @Override
  default void run(Runnable task) {
    instance().run(task);
  }

  @Override
  default void runWithoutRequest(Runnable task) {
    instance().runWithoutRequest(task);
  }

  @Override
  default Object target() {
    return instance().target();
  }

  @Override
  default boolean is(Object candidate) {
    return instance().is(candidate);
  }

  @Override
  default void destroy() {
    instance().destroy();
  }

  @Override
  default boolean mayRunOnThisThread() {
    return instance().mayRunOnThisThread();
  }
}
