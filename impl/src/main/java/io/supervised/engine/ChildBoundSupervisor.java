package io.supervised.engine;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.engine.base.thread.TaskLocal;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.child.activation.LiveChild;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Supervisor} in a field of a child, or behind the {@link Entities} in one. It acts as that child also on a thread that continues an
 * asynchronous method. Otherwise a child that stops itself there would wait for its own call. Thread-safe.
 */
public final class ChildBoundSupervisor implements InvocationHandler {

  private static final Set<String> STOPPING = Set.of("terminateChild", "restartChild", "move");

  /** The full name of the child that stops itself from the running task, which need not be one of the node's. */
  private static final TaskLocal<String> STOPPING_ITSELF = new TaskLocal<>();

  private final Supervisor supervisor;
  private final LiveChild child;

  private ChildBoundSupervisor(Supervisor supervisor, LiveChild child) {
    this.supervisor = supervisor;
    this.child = child;
  }

  /** Binds a {@link Supervisor} or {@link Entities} to a child, and returns any other value as it is. */
  public static Object bind(Object value, ChildContext context) {
    if (!(context instanceof LiveChild child)) {
      return value;
    } else if (value instanceof ScopedEntities<?> entities) {
      return entities.through(bound(entities.supervisor(), child));
    }
    return value instanceof Supervisor supervisor ? bound(supervisor, child) : value;
  }

  private static Supervisor bound(Supervisor supervisor, LiveChild child) {
    return (Supervisor) Proxy.newProxyInstance(
        Supervisor.class.getClassLoader(),
        new Class<?>[] {Supervisor.class},
        new ChildBoundSupervisor(supervisor, child));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      if (method.getName().equals("equals") && arguments != null && arguments[0] == proxy) {
        return true;
      } else if (STOPPING.contains(method.getName())
          && arguments != null
          && isOwnName(arguments[0])) {
        return STOPPING_ITSELF.<@Nullable Object, Exception, Exception>with(
            child.plan().name(), () -> stopItself(method, arguments));
      }
      Object result = method.invoke(supervisor, arguments);
      return result instanceof ScopedEntities<?> entities
          ? entities.through((Supervisor) proxy)
          : result;
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }

  private @Nullable Object stopItself(Method method, Object[] arguments) throws Exception {
    if (!child.hasCallOnOtherThread()) {
      return method.invoke(supervisor, arguments);
    }
    return method.getName().equals("terminateChild") && child.terminateWithPendingCall()
        ? true
        : child.runAwaited(() -> method.invoke(supervisor, arguments));
  }

  static boolean isStoppingItself(String fullName) {
    return fullName.equals(STOPPING_ITSELF.get());
  }

  /** The field may hold another supervisor than the child's, in which the same name is that of another child. */
  private boolean isOwnName(@Nullable Object name) {
    return child.name().equals(name)
        && supervisor.child(child.bean().type(), child.name()) instanceof ChildReference<?> named
        && named.fullName().equals(child.plan().name());
  }
}
