package io.supervised.engine.executor;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;

/** The ways of the code of children to lent threads: each kind of task has one, with the limit that it has on threads of our own. */
final class ChildExecutors implements AutoCloseable {

  private final ServerThreads threads;
  private final BoundedExecutor starts;
  private final BoundedExecutor calls;
  private final BoundedExecutor callbacks;
  private final Executor ownCallbacks;

  /** Lanes that are empty, with what runs their tasks instead. */
  ChildExecutors(
      ServerThreads threads,
      ClassLoader loader,
      Executor starts,
      Executor calls,
      Executor ownCallbacks) {
    this.threads = threads;
    this.ownCallbacks = ownCallbacks;
    this.starts = new BoundedExecutor(
        threads, starts, loader, ChildThreads.POOL_SIZE, new LinkedBlockingQueue<>());
    this.calls = new BoundedExecutor(
        threads, calls, loader, ChildThreads.MOST_CALLS, new SynchronousQueue<>());
    this.callbacks = new BoundedExecutor(
        threads, ownCallbacks, loader, ChildThreads.POOL_SIZE, new SynchronousQueue<>());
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
        ownCallbacks.execute(task);
      }
    };
  }

  void executeLoop(InterruptibleTask loop, Executor own) {
    threads.runLoop(loop, own);
  }

  /** What still runs is interrupted, callbacks only after they had time. Nothing begins on lent threads any more. */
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
