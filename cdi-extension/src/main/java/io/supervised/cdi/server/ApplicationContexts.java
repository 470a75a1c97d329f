package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Runs code in the contexts that an application expects: with its JNDI names, and outside any foreign transaction. If the server has
 * Jakarta Concurrency, they are captured from the thread that starts the node; otherwise nothing is changed.
 */
public final class ApplicationContexts implements Executor {

  private volatile @Nullable Executor contextual;

  /** Payara starts the lib folder of an EAR with contexts that belong to no component. */
  private volatile boolean ofComponent;

  @SuppressWarnings("ThreadLocalUsage") // containers in one JVM must not share it
  private final ThreadLocal<@Nullable Boolean> applied = new ThreadLocal<>();

  /**
   * Captures the contexts of the current thread, which must belong to the application, unless they are known. Called before the application's
   * own observers: all copies would share the state that these leave in the contexts.
   */
  public void capture() {
    try {
      if (contextual == null || (!ofComponent && ServerContexts.hasComponent())) {
        contextual = ServerContexts.ofThisThread().orElse(contextual);
        ofComponent = contextual != null && ServerContexts.hasComponent();
      }
    } catch (LinkageError noConcurrency) {
      ExtensionLog.LOG.trace("thread contexts are not propagated", noConcurrency);
    }
  }

  public boolean areCaptured() {
    return contextual != null;
  }

  /** Whether the current thread runs work of the node, rather than a request of a user. */
  public boolean areApplied() {
    return applied.get() != null;
  }

  /** Wraps a task that inherits these contexts on another thread, so that {@link #areApplied} is true there. */
  Runnable inherited(Runnable task) {
    return () -> {
      Boolean outer = applied.get();
      applied.set(true);
      try {
        task.run();
      } finally {
        applied.set(outer);
      }
    };
  }

  /** Runs a task on this thread. */
  @Override
  public void execute(Runnable task) {
    try {
      in(Executors.callable(task));
    } catch (RuntimeException failed) {
      throw failed;
    } catch (Exception impossible) {
      throw new IllegalStateException("a task has no checked exceptions", impossible);
    }
  }

  public <V extends @Nullable Object> V in(Callable<V> work) throws Exception {
    Executor executor = contextual;
    if (executor == null) {
      Boolean outer = applied.get();
      applied.set(true);
      try {
        return work.call();
      } finally {
        applied.set(outer);
      }
    }
    Attempt<V> attempt = new Attempt<>(work);
    Runnable task = inherited(attempt);
    try {
      executor.execute(task);
    } catch (RuntimeException notRunning) {
      // a server may refuse its contexts while it deploys or undeploys an application
      if (attempt.begun) {
        throw notRunning;
      }
      ExtensionLog.LOG.debug("the server refuses the application's contexts", notRunning);
    }
    if (!attempt.begun) {
      task.run();
    }
    return attempt.outcome();
  }

  /** Carries the outcome of work out of an executor, which returns none. */
  private static final class Attempt<V extends @Nullable Object> implements Runnable {

    private final Callable<V> work;
    private boolean begun;
    private @Nullable V result;
    private @Nullable Throwable failure;

    Attempt(Callable<V> work) {
      this.work = work;
    }

    @Override
    public void run() {
      begun = true;
      try {
        result = work.call();
      } catch (Exception | Error failed) {
        failure = failed;
      }
    }

    @SuppressWarnings("NullAway") // the result is null only where V is
    V outcome() throws Exception {
      if (failure instanceof Error error) {
        throw error;
      }
      if (failure instanceof Exception exception) {
        throw exception;
      }
      return result;
    }
  }
}
