package io.supervised.engine.child.bean;

import io.supervised.Stateful;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.state.StateOwner;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An instance whose method calls are observed, from their invocation until their result is available. */
public record ObservedInstance(Instance instance, Observer observer) implements ForwardingInstance {

  /** Is notified of each method invocation. Called by any thread; must not throw. */
  @FunctionalInterface
  public interface Observer {

    /** Called on the invoking thread before the method runs. */
    Run onInvocation(Method method);
  }

  /** Marks an exception after which the method runs again, so that its call has not failed. */
  public interface Repetition {}

  /** One invocation of a method. */
  @FunctionalInterface
  public interface Run {

    /** Called when the thread leaves the method; an asynchronous result may still be pending. */
    default void methodReturned() {}

    /** Called on any thread when the result or failure is available. */
    void ended(@Nullable Throwable failure);
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    return observe(observer, instance, method, arguments);
  }

  /** Invokes a method, and notifies the observer. */
  public static @Nullable Object observe(
      Observer observer, StateOwner instance, Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (method.getDeclaringClass() == Stateful.class) {
      return instance.invoke(method, arguments); // a checkpoint is not a call
    }
    Run run = observer.onInvocation(method);
    Object result;
    try {
      result = instance.invoke(method, arguments);
    } catch (InvocationTargetException thrown) {
      run.ended(unlessRepeated(thrown.getTargetException()));
      throw thrown;
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      run.ended(unlessRepeated(failed));
      throw failed;
    } finally {
      run.methodReturned();
    }
    if (result instanceof CompletionStage<?> stage) {
      var _ = stage.whenComplete(
          (value, failure) -> run.ended(failure == null ? null : Futures.unwrap(failure)));
    } else {
      run.ended(null);
    }
    return result;
  }

  /** The application or its container may have wrapped the exception. */
  private static @Nullable Throwable unlessRepeated(Throwable thrown) {
    return thrown instanceof Repetition || thrown.getCause() instanceof Repetition ? null : thrown;
  }
}
