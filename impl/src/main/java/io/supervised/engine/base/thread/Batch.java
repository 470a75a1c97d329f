package io.supervised.engine.base.thread;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread that handles several items pass their results on together, with one message or one wake-up for all. A batch never waits for
 * further items.
 */
public final class Batch {
  private static final ThreadLocal<@Nullable Scope> CURRENT = new ThreadLocal<>();

  private static final Scope URGENT = flush -> false;

  private Batch() {}

  /** Decides for a thread when its flushes run. */
  @FunctionalInterface
  public interface Scope {
    /** Arranges for a flush to run soon, but not within this call; false if the caller should run it, because no other item is waiting. */
    boolean defer(Runnable flush);
  }

  /** Runs work that neither blocks nor runs application code, and then the tasks and flushes that it has deferred. */
  public static void run(Runnable work) {
    Scope outer = CURRENT.get();
    if (outer instanceof Collector) {
      work.run();
      return;
    }
    Collector collector = new Collector(outer);
    CURRENT.set(collector);
    try {
      collector.run(work);
    } finally {
      CURRENT.set(outer);
    }
  }

  /** Runs work that may block, in a scope that does not rely on this thread for its flushes. */
  public static void within(Scope scope, Runnable work) {
    Scope outer = CURRENT.get();
    CURRENT.set(scope);
    try {
      work.run();
    } finally {
      CURRENT.set(outer);
    }
  }

  /** Runs work whose results are passed on by this thread, and do not wait for those of other work. */
  public static <T> T urgently(Supplier<T> work) {
    Scope outer = CURRENT.get();
    CURRENT.set(URGENT);
    try {
      return work.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /** Whether this thread is within {@link #urgently}, and in no later scope that may hold its flushes back. */
  public static boolean isUrgent() {
    Scope scope = CURRENT.get();
    return URGENT.equals(scope instanceof Collector collector ? collector.outer : scope);
  }

  /**
   * Defers a flush until the waiting items have been handled. Deferring the same flush again has no effect.
   *
   * @param flush must not block
   * @return false if the caller has to run it
   */
  public static boolean defer(Runnable flush) {
    Scope scope = CURRENT.get();
    return scope != null && scope.defer(flush);
  }

  /** As {@link #defer}, but only within {@link #run}, so that the flush depends on no other thread. */
  public static boolean deferOnThisThread(Runnable flush) {
    return CURRENT.get() instanceof Collector collector && collector.collect(flush);
  }

  /** Runs a task that does not block at the end of {@link #run}, before the flushes and under no lock of the work; false outside of it. */
  public static boolean runAtEnd(Runnable task) {
    return CURRENT.get() instanceof Collector collector && collector.tasks.add(task);
  }

  private static final class Collector implements Scope {
    private final Deque<Runnable> tasks = new ArrayDeque<>(2);
    private final Deque<Runnable> flushes = new ArrayDeque<>(2);
    private final @Nullable Scope outer;

    Collector(@Nullable Scope outer) {
      this.outer = outer;
    }

    @Override
    public boolean defer(Runnable flush) {
      return (outer != null && outer.defer(flush)) || collect(flush);
    }

    boolean collect(Runnable flush) {
      return flushes.contains(flush) || flushes.add(flush);
    }

    /** A failure must not strand the remaining tasks, so the first one is thrown after them. */
    void run(Runnable work) {
      Throwable failure = null;
      for (Runnable next = work;
          next != null;
          next = tasks.isEmpty() ? flushes.poll() : tasks.poll()) {
        try {
          next.run();
        } catch (RuntimeException | Error failed) {
          failure = failure == null ? failed : failure;
        }
      }
      if (failure instanceof Error error) {
        throw error;
      } else if (failure instanceof RuntimeException exception) {
        throw exception;
      }
    }
  }
}
