package io.supervised.engine.node;

import io.supervised.ChildContext;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tracks the child whose own code runs on the current thread: its methods, its work loop, and its creation and destruction. */
final class CurrentChild {

  // not static: nodes in one JVM have children of the same names
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable LiveChild> current = new ThreadLocal<>();

  boolean is(String child) {
    return get().filter(running -> running.plan().name().equals(child)).isPresent();
  }

  Optional<LiveChild> get() {
    return Optional.ofNullable(current.get());
  }

  /** Wraps the bean so that its instances register their child as the current one while their code runs. */
  SupervisedBean track(SupervisedBean bean) {
    InstanceFactory factory = bean.factory();
    return bean.withFactory(context -> create(factory, context));
  }

  private Instance create(InstanceFactory factory, ChildContext context) throws Exception {
    LiveChild child = (LiveChild) context; // the host has no other kind of context
    LiveChild previous = enter(child);
    try {
      return new TrackedInstance(this, child, factory.create(context));
    } finally {
      leave(previous);
    }
  }

  private @Nullable LiveChild enter(LiveChild child) {
    LiveChild previous = current.get();
    current.set(child);
    return previous;
  }

  private void leave(@Nullable LiveChild previous) {
    current.set(previous); // even null: after a removal, each call would recreate the entry
  }

  private record TrackedInstance(CurrentChild current, LiveChild child, Instance instance)
      implements ForwardingInstance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      LiveChild previous = current.enter(child);
      try {
        return instance.invoke(method, arguments);
      } finally {
        current.leave(previous);
      }
    }

    @Override
    public void run(Runnable task) {
      LiveChild previous = current.enter(child);
      try {
        instance.run(task);
      } finally {
        current.leave(previous);
      }
    }

    @Override
    public void destroy() {
      LiveChild previous = current.enter(child);
      try {
        instance.destroy();
      } finally {
        current.leave(previous);
      }
    }
  }
}
