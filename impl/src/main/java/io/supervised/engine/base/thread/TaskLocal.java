package io.supervised.engine.base.thread;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * A value that belongs to one block of code, such as its user or its unit of work. Thread-safe.
 *
 * <p>A thread-local variable cannot hold such a value. If the block waits for a future, the JDK may use its thread for
 * other tasks of a fork-join pool, or for the stages that other code has attached to that future. The JDK offers no
 * hook for this, so {@link #get} looks for such a task on the stack, which takes some microseconds if a value is bound.
 */
public final class TaskLocal<T> {

  private static final ThreadLocal<@Nullable Binding> INNERMOST = new ThreadLocal<>();
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /** The methods of the JDK that run only the computation which their caller has invoked, such as a parallel stream. */
  private static final Set<String> INVOKING =
      Set.of("invoke", "quietlyInvoke", "invokeAll", "helpComplete");

  private record Binding(
      TaskLocal<?> variable, Object value, @Nullable Binding outer) {}

  /** A block with up to two kinds of checked exceptions, as a reflective call has. */
  @FunctionalInterface
  public interface Block<V extends @Nullable Object, X extends Exception, Y extends Exception> {
    V run() throws X, Y;
  }

  /** Runs a block on this thread, with the value. */
  public <V extends @Nullable Object, X extends Exception, Y extends Exception> V with(
      T value, Block<V, X, Y> block) throws X, Y {
    return Frame.run(new Binding(this, value, INNERMOST.get()), block);
  }

  /** A class of its own, so that the stack has exactly one of its frames for each binding. */
  private static final class Frame {
    static <V extends @Nullable Object, X extends Exception, Y extends Exception> V run(
        Binding binding, Block<V, X, Y> block) throws X, Y {
      INNERMOST.set(binding);
      try {
        return block.run();
      } finally {
        INNERMOST.set(
            binding.outer()); // also null: after a removal, each call would recreate the entry
      }
    }
  }

  /** The value of the innermost block of the running task; null outside of any. */
  @SuppressWarnings("unchecked") // only with() binds this variable
  public @Nullable T get() {
    int depth = 1;
    for (Binding each = INNERMOST.get(); each != null; each = each.outer(), depth++) {
      if (each.variable() == this) {
        int bindings = depth;
        return STACK.walk(frames -> areOfOneTask(frames.iterator(), bindings))
            ? (T) each.value()
            : null;
      }
    }
    return null;
  }

  /** As {@link #get}, but does not search the stack, so it may return the value of a waiting task. */
  @SuppressWarnings("unchecked") // only with() binds this variable
  public @Nullable T ofThread() {
    Binding each = INNERMOST.get();
    while (each != null && each.variable() != this) {
      each = each.outer();
    }
    return each == null ? null : (T) each.value();
  }

  /** Whether the running task has made this many of the innermost bindings. */
  private static boolean areOfOneTask(Iterator<StackFrame> frames, int bindings) {
    for (int found = 0; found < bindings; ) {
      StackFrame frame = frames.next();
      Class<?> type = frame.getDeclaringClass();
      if (type == Frame.class) {
        found++;
      } else if (type == CompletableFuture.class && isWait(frame.getMethodName())) {
        return false;
      } else if (type == ForkJoinTask.class
          && frame.getMethodName().equals("doExec")
          && !INVOKING.contains(frames.next().getMethodName())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isWait(String method) {
    return method.equals("join") || method.equals("get");
  }
}
