package io.supervised.engine.child.bean;

import io.supervised.ChildContext;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.child.state.StateOwner;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the instances of a bean: by the CDI container, or by a constructor in plain Java. */
@FunctionalInterface
public interface InstanceFactory {

  /** Creates an instance, ready to be called; whatever it throws counts as a failed start. */
  Instance create(ChildContext context) throws Exception;

  /** One instance of the bean, managed by the supervisor. */
  interface Instance extends StateOwner {

    /** Runs a task that belongs to the instance, in the same contexts. */
    default void run(Runnable task) {
      task.run();
    }

    /** As {@link #run}, but begins no request. */
    default void runWithoutRequest(Runnable task) {
      task.run();
    }

    /** Whether a local caller may run a call on its own thread, which is the current one. */
    default boolean mayRunOnThisThread() {
      return true;
    }

    /** Destroys the instance and the objects that were created for it; called once. */
    void destroy();
  }

  /** Returns a factory for instances that need only to be constructed. */
  static InstanceFactory of(Supplier<?> constructor) {
    return context -> {
      Object created = constructor.get();
      return new Instance() {
        @Override
        public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
            throws IllegalAccessException, InvocationTargetException {
          return AsyncTypes.invoke(method, created, arguments);
        }

        @Override
        public Object target() {
          return created;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean is(Object candidate) {
          return candidate == created;
        }

        @Override
        public void destroy() {
          // no dependent objects to destroy
        }
      };
    };
  }
}
