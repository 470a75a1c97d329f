package io.supervised.engine.bean;

import io.supervised.Stateful;
import io.supervised.engine.bean.InstanceFactory.Instance;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An instance whose methods are watched, from when they begin until their result is there. */
public record ObservedInstance(Instance instance, Observer observer) implements ForwardingInstance {

  /** Is told of each method that begins. Called by any thread, and throws nothing. */
  @FunctionalInterface
  public interface Observer {

    /** It begins, on this thread. */
    Run begins(Method method);
  }

  /** One run of a method. */
  @FunctionalInterface
  public interface Run {

    /** The thread leaves the method; a result that is promised may not be there yet. */
    default void left() {}

    /** The result is there, or the failure; on any thread. */
    void ended(@Nullable Throwable failure);
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (method.getDeclaringClass() == Stateful.class) {
      return instance.invoke(method, arguments); // a checkpoint is no call
    }
    Run run = observer.begins(method);
    Object result;
    try {
      result = instance.invoke(method, arguments);
    } catch (InvocationTargetException thrown) {
      run.ended(thrown.getTargetException());
      throw thrown;
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      run.ended(failed);
      throw failed;
    } finally {
      run.left();
    }
    if (result instanceof CompletionStage<?> later) {
      var unused = later.whenComplete((value, failure) -> run.ended(cause(failure)));
    } else {
      run.ended(null);
    }
    return result;
  }

  private static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
