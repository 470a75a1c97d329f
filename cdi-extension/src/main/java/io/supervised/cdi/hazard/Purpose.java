package io.supervised.cdi.hazard;

import io.supervised.engine.base.stub.Feedback;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.BooleanSupplier;

/**
 * Why a method changes an object. It only decides whether the change of a library's thread-safe object is a problem or a
 * warning, because such an object also keeps caches and statistics.
 */
enum Purpose {
  /** The application makes the change, or calls a setter or another method whose result it does not use. */
  COMMAND,

  /** The application asks a library for a result. Only a change with {@link Feedback} counts as a command. */
  RESULT,

  /** The library acts for itself. */
  INTERNAL;

  /**
   * @param depth the number of a library's methods between the application's code and the callee, including itself
   * @param usesResult asks whether the caller does
   */
  Purpose ofCallee(Executable method, int depth, BooleanSupplier usesResult, ClassFiles files) {
    boolean onModel = this != INTERNAL && DataClasses.contains(method.getDeclaringClass());
    Class<?> result = CallContract.returnTypeOf(method);
    if (isBridge(method)) {
      return this;
    } else if (depth == 0) {
      return COMMAND;
    } else if (method.isSynthetic() || (depth > 1 && !onModel)) {
      return INTERNAL;
    } else if (result == void.class
        || result == method.getDeclaringClass()
        || (onModel && ObjectKinds.advancesCursor(method))) {
      return this;
    }
    boolean mayCommand = method.getParameterCount() > 0
        || Modifier.isSynchronized(method.getModifiers())
        || (onModel && files.takesLock(method));
    if (!mayCommand) {
      return INTERNAL;
    }
    return depth == 1 && usesResult.getAsBoolean() ? RESULT : this;
  }

  /** Whether the compiler has generated it only to forward a call, as it does for a generic interface. */
  static boolean isBridge(Executable code) {
    return code instanceof Method method && method.isBridge();
  }
}
