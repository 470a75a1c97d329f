package io.supervised.engine.cluster;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Access to the parts of Infinispan that have no extension point. */
final class Reflection {

  private Reflection() {}

  static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Returns a proxy that passes the arguments of the method with this name and number of parameters to {@code body}, and every other call to {@code target}. */
  static <T> T override(
      Class<T> type,
      T target,
      String name,
      int parameters,
      Function<Object[], @Nullable Object> body) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          if (method.getName().equals(name) && method.getParameterCount() == parameters) {
            return body.apply(arguments);
          }
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        }));
  }
}
