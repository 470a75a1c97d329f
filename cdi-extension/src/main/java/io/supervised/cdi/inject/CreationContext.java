package io.supervised.cdi.inject;

import io.supervised.ChildContext;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the current thread creates the instance of a child of this container, or runs its code.
 *
 * <p>Only the outermost creation of a bean class yields a real instance; supervised beans that are injected into it are stubs, including
 * the bean itself.
 */
public final class CreationContext {

  private record Frame(ChildContext child, @Nullable Class<?> creating) {}

  // not static: two containers in one JVM must not see each other's children
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Frame> current = new ThreadLocal<>();

  /** The child whose code runs on this thread, or null. */
  @Nullable
  public ChildContext child() {
    Frame frame = current.get();
    return frame == null ? null : frame.child();
  }

  boolean isCreating(Class<?> type) {
    Frame frame = current.get();
    return frame != null && frame.creating() == type;
  }

  public <V extends @Nullable Object> V creating(
      Class<?> type, ChildContext child, Callable<V> work) throws Exception {
    return in(new Frame(child, type), work);
  }

  public <V extends @Nullable Object> V running(ChildContext child, Callable<V> work)
      throws Exception {
    return in(new Frame(child, null), work);
  }

  /** Continues the creation of the real instance, so that its dependencies resolve to stubs. */
  <V extends @Nullable Object> V opened(Supplier<V> work) {
    Frame frame = current.get();
    if (frame == null) {
      return work.get();
    }
    current.set(new Frame(frame.child(), null));
    try {
      return work.get();
    } finally {
      current.set(frame);
    }
  }

  private <V extends @Nullable Object> V in(Frame frame, Callable<V> work) throws Exception {
    Frame before = current.get();
    current.set(frame);
    try {
      return work.call();
    } finally {
      current.set(before); // also null: after remove(), each call would re-create the entry
    }
  }
}
