package io.supervised.engine.codec.adapter;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A public method of a library that belongs to the application, so that the engine cannot link to it. */
record LibraryMethod(Method method) {

  static LibraryMethod of(Class<?> owner, String name, Class<?>... parameters) {
    Method method = Unchecked.call(() -> owner.getMethod(name, parameters));
    var _ = method.trySetAccessible(); // otherwise the call reports the access error
    return new LibraryMethod(method);
  }

  /** Loads a class of the same library by its name relative to the package of a known one. */
  static Class<?> sibling(Class<?> known, String name) {
    return Unchecked.call(
        () -> Class.forName(known.getPackageName() + "." + name, false, known.getClassLoader()));
  }

  /** Reads a public static field. */
  static Object constant(Class<?> owner, String name) {
    return Unchecked.call(() -> owner.getField(name).get(null));
  }

  Object callStatic(@Nullable Object... arguments) {
    return call(null, arguments);
  }

  Object call(@Nullable Object target, @Nullable Object... arguments) {
    return requireNonNull(callNullable(target, arguments));
  }

  @Nullable
  Object callNullable(@Nullable Object target, @Nullable Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw cause instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(cause);
    }
  }
}
