package io.supervised.cdi.inject;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the object that holds the fields of a bean. For a bean with interceptors, OpenWebBeans creates an instance of a subclass, which
 * delegates to the real one and has unused copies of its fields; Weld's subclass is the bean itself.
 */
public final class RealInstance {

  private RealInstance() {}

  /** Returns the delegate of the object that the container created, or that object itself. */
  public static Object of(Object made, Class<?> bean) {
    for (Class<?> type = made.getClass();
        type != bean && type != null;
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        Object held = value(field, made);
        if (held != null && held.getClass() == bean) {
          return held;
        }
      }
    }
    return made;
  }

  private static @Nullable Object value(Field field, Object of) {
    if (Modifier.isStatic(field.getModifiers()) || !field.trySetAccessible()) {
      return null;
    }
    return Unchecked.call(() -> field.get(of));
  }
}
