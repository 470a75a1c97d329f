package io.supervised.engine.child.executor;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;

/** The executors that run the code of children on managed threads: one for each kind of task, each with a concurrency limit. */
final class ChildExecutors implements AutoCloseable {

  private final ServerThreads threads;
  private final BoundedExecutor starts;
  private final BoundedExecutor calls;
  private final BoundedExecutor callbacks;
  private final Executor fallbackCallbacks;

  /** Creates idle executors; the given ones run their tasks as a fallback. */
  ChildExecutors(
      ServerThreads threads,
      ClassLoader loader,
      Executor starts,
      Executor calls,
      Executor fallbackCallbacks) {
    this.threads = threads;
    this.fallbackCallbacks = fallbackCallbacks;
    this.starts = new BoundedExecutor(
        threads, starts, loader, ChildThreads.POOL_SIZE, new LinkedBlockingQueue<>());
    this.calls = new BoundedExecutor(
        threads, calls, loader, ChildThreads.MAX_CALLS, new SynchronousQueue<>());
    this.callbacks = new BoundedExecutor(
        threads, fallbackCallbacks, loader, ChildThreads.POOL_SIZE, new SynchronousQueue<>());
  }

  Executor starts() {
    return starts;
  }

  Executor calls() {
    return calls;
  }

  Executor callbacks() {
    return task -> {
      try {
        callbacks.execute(task);
      } catch (RejectedExecutionException full) {
        fallbackCallbacks.execute(task);
      }
    };
  }

  void executeLoop(InterruptibleTask loop, Executor fallback) {
    threads.runLoop(loop, fallback);
  }

  /** Interrupts the running tasks, callbacks only after a grace period. No further task starts on a managed thread. */
  @Override
  public void close() {
    threads.close();
    starts.close();
    calls.close();
    try {
      callbacks.awaitIdle(ChildThreads.CALLBACKS_MILLIS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    callbacks.close();
  }
}
