package io.supervised.cdi.repetition;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.thread.TaskLocal;
import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A call or task of a child with tracked methods. It tells the called method from those that the child calls itself.
 */
public final class RunningCall {

  private static final TaskLocal<RunningCall> CURRENT = new TaskLocal<>();

  private final Instance instance;

  /** Null for a task. */
  private final @Nullable Method called;

  private boolean inside;
  private boolean entered;
  private @Nullable InterceptedCall last;

  private RunningCall(Instance instance, @Nullable Method called) {
    this.instance = instance;
    this.called = called;
  }

  public static InstanceFactory tracking(InstanceFactory factory, BeanManager container) {
    return child -> new Tracked(factory.create(child), container);
  }

  private record Tracked(Instance instance, BeanManager container) implements ForwardingInstance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      if (of(instance.target()) != null) {
        var proxy = container.createInstance().select(ProxiedCalls.class);
        return proxy.isResolvable()
            ? proxy.get().invoke(instance, method, arguments)
            : instance.invoke(method, arguments);
      }
      RunningCall call = new RunningCall(instance, method);
      Object result;
      try {
        result = CURRENT.<@Nullable Object, IllegalAccessException, InvocationTargetException>with(
            call, () -> instance.invoke(method, arguments));
      } catch (InvocationTargetException thrown) {
        Optional.ofNullable(call.last).ifPresent(InterceptedCall::reinstateTasks);
        throw thrown;
      }
      call.checkContinuation();
      return result;
    }

    @Override
    public void run(Runnable task) {
      CURRENT.<Boolean, RuntimeException, RuntimeException>with(
          new RunningCall(instance, null), () -> {
            instance.run(task);
            return true;
          });
    }
  }

  /** Null unless this thread runs a call or task of that instance. */
  static @Nullable RunningCall of(Object target) {
    RunningCall call = CURRENT.ofThread();
    return call != null && call.instance.is(target) ? call : null;
  }

  boolean isEnteredBy(Method method) {
    return !inside
        && called != null
        && (called.equals(method)
            || (called.getName().equals(method.getName())
                && Declarations.of(method.getDeclaringClass(), method).methods().contains(called)));
  }

  /** Runs the interceptors of the called method. Those of {@code @Interceptors} are outside, and may repeat this. */
  @Nullable
  Object enter(InterceptedCall call, Callable<@Nullable Object> interceptors) throws Exception {
    checkContinuation();
    last = call;
    inside = true;
    try {
      return interceptors.call();
    } finally {
      inside = false;
    }
  }

  private void checkContinuation() {
    if (last != null) {
      last.checkUndone();
    }
  }

  /** True only for the first run of the called method. */
  boolean takeFirstRun() {
    boolean first = !entered;
    entered = true;
    return first;
  }
}
