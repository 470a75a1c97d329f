package io.supervised.cdi.inject;

import io.supervised.ChildContext;
import io.supervised.engine.base.thread.TaskLocal;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the current task creates the instance of a child of this container, or runs its code.
 *
 * <p>Only the outermost creation of a bean class yields a real instance; supervised beans that are injected into it are stubs, including
 * the bean itself.
 */
public final class CreationContext {

  /** A {@code plain} frame runs no application code, so no other task can borrow its thread. */
  private record Frame(ChildContext child, @Nullable Class<?> creating, boolean plain) {}

  // not static: two containers in one JVM must not see each other's children
  private final TaskLocal<Frame> current = new TaskLocal<>();

  /** The child whose code the current task runs, or null. */
  @Nullable
  public ChildContext child() {
    Frame innermost = current.ofThread();
    Frame frame = innermost == null || innermost.plain() ? innermost : current.get();
    return frame == null ? null : frame.child();
  }

  boolean isCreating(Class<?> type) {
    Frame frame = current.ofThread(); // no application code has run yet, and so no other task
    return frame != null && frame.creating() == type;
  }

  public <V extends @Nullable Object> V creating(
      Class<?> type, ChildContext child, Callable<V> work) throws Exception {
    return current.with(new Frame(child, type, false), work::call);
  }

  public <V extends @Nullable Object> V running(ChildContext child, Callable<V> work)
      throws Exception {
    return current.with(new Frame(child, null, false), work::call);
  }

  /** Continues the creation of the real instance, so that its dependencies resolve to stubs. */
  <V extends @Nullable Object> V opened(boolean plain, Supplier<V> work) {
    Frame frame = current.ofThread();
    return frame == null
        ? work.get()
        : current.with(new Frame(frame.child(), null, plain), work::get);
  }
}
