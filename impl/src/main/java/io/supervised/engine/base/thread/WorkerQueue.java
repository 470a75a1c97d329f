package io.supervised.engine.base.thread;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletableFuture.AsynchronousCompletionTask;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** The tasks that the current fork-join worker has queued. Only a subclass of {@link ForkJoinTask} can reach them. */
abstract class WorkerQueue extends ForkJoinTask<Void> {

  private static final long serialVersionUID = 1L;

  private WorkerQueue() {}

  /**
   * Moves the asynchronous stages that are next in this worker's queue to the shared queues of its pool.
   *
   * <p>An application's {@link CompletableFuture#join} would otherwise run them in the middle of a call. {@link
   * TaskLocal} hides only our own values from them: they would still share the container's transaction and request, and
   * could wait for a lock that the call beneath them holds.
   */
  static void returnStagesToPool() {
    ForkJoinPool pool = getPool();
    if (pool == null || !isStageNext() || pool.isShutdown()) {
      return;
    }
    Deque<ForkJoinTask<?>> stages = new ArrayDeque<>();
    try {
      while (isStageNext()) {
        ForkJoinTask<?> stage = pollNextLocalTask();
        if (stage != null) { // another worker may have stolen it
          stages.add(stage);
        }
      }
      // On JDK 17, a worker can submit only to its own queue.
      Semaphore submitted = new Semaphore(0);
      DaemonThreads.create(() -> submit(stages, pool, submitted), "supervised-resubmit")
          .start();
      submitted.acquireUninterruptibly();
    } finally {
      stages.forEach(ForkJoinTask::fork);
    }
  }

  private static boolean isStageNext() {
    return peekNextLocalTask() instanceof AsynchronousCompletionTask;
  }

  private static void submit(
      Deque<ForkJoinTask<?>> stages, ForkJoinPool pool, Semaphore submitted) {
    try {
      for (; !stages.isEmpty(); stages.remove()) {
        pool.execute(stages.element());
      }
    } catch (RejectedExecutionException shutDown) {
      // The remaining stages go back to the worker, because the pool has to complete them.
    } finally {
      submitted.release();
    }
  }
}
