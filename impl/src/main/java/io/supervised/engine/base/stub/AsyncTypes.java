package io.supervised.engine.base.stub;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts between stages, which the engine uses, and Mutiny's {@code Uni}. Uses reflection, because Mutiny is the application's. */
public final class AsyncTypes {

  private AsyncTypes() {}

  public static boolean isUni(Class<?> type) {
    return type.getName().equals("io.smallrye.mutiny.Uni");
  }

  /** Whether the type stands for a later result, whose type is its first argument. */
  public static boolean isAsync(Class<?> type) {
    return CompletionStage.class.isAssignableFrom(type) || isUni(type);
  }

  /** Invokes a method of a bean. If it returns a {@code Uni}, subscribes on this thread and returns a stage instead. */
  public static @Nullable Object invoke(Method method, Object bean, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    Object result = method.invoke(bean, arguments);
    return result != null && isUni(method.getReturnType())
        ? methodOf(method.getReturnType(), "subscribeAsCompletionStage").invoke(result)
        : result;
  }

  /** Returns the result of a call as the method declares it. A {@code Uni} asks for a stage at each subscription, and emits on the Vert.x context of the subscriber. */
  public static Object asResultOf(Method method, Supplier<CompletionStage<?>> stage) {
    if (!isUni(method.getReturnType())) {
      return stage.get();
    }
    Supplier<CompletionStage<?>> onSubscription = () -> VertxContext.completingOnCurrent(stage);
    try {
      Method createFrom = methodOf(method.getReturnType(), "createFrom");
      return methodOf(createFrom.getReturnType(), "completionStage", Supplier.class)
          .invoke(createFrom.invoke(null), onSubscription);
    } catch (IllegalAccessException | InvocationTargetException otherRelease) {
      throw new LinkageError(otherRelease.toString(), otherRelease);
    }
  }

  static Method methodOf(Class<?> type, String name, Class<?>... parameters) {
    try {
      return type.getMethod(name, parameters);
    } catch (NoSuchMethodException otherRelease) {
      throw new LinkageError(otherRelease.toString(), otherRelease);
    }
  }
}
