package io.supervised.engine.child.state;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** An object that has state. */
public interface StateOwner {

  /** Invokes a method of the object, in whatever contexts its code expects. */
  @Nullable
  Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException;

  /** The object with the fields. */
  default Object target() {
    throw new UnsupportedOperationException("has no fields");
  }

  /** Whether the object is this instance; false if that cannot be determined. */
  default boolean is(Object candidate) {
    return false;
  }
}
