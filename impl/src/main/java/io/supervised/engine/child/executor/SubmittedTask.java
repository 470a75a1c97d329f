package io.supervised.engine.child.executor;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A task that is submitted to a managed executor. It never runs on the submitting thread, which may be one that must not block, although
 * some saturated executors try to run it there.
 */
final class SubmittedTask implements Runnable {

  private final InterruptibleTask interruptible;
  private final Executor fallback;
  private final long since = System.nanoTime();
  private @Nullable Thread submittingThread;
  private boolean callerRunsAttempted;

  /**
   * Creates a handoff that has not been submitted.
   *
   * @param fallback runs the task if the managed executor does not
   */
  SubmittedTask(InterruptibleTask interruptible, Executor fallback) {
    this.interruptible = interruptible;
    this.fallback = fallback;
  }

  /**
   * Submits the task, and returns before it is known whether it runs.
   *
   * @throws RejectedExecutionException if it will not run; the executor may also throw other exceptions
   */
  void submitTo(Executor managed) {
    submittingThread = Thread.currentThread();
    try {
      managed.execute(this);
    } finally {
      submittingThread = null;
    }
    if (callerRunsAttempted) {
      throw new RejectedExecutionException(
          "the executor tried to run the task on the submitting thread");
    }
  }

  @Override
  public void run() {
    if (Thread.currentThread() == submittingThread) { // a stale value never equals another thread
      callerRunsAttempted = true;
    } else {
      interruptible.run();
    }
  }

  boolean hasStarted() {
    return interruptible.hasBegun();
  }

  /** The time for which the task has been waiting. */
  long waitingNanos() {
    return System.nanoTime() - since;
  }

  /** Runs the task on one of the node's own threads, unless it has started. */
  void reclaim() {
    if (!hasStarted()) {
      fallback.execute(interruptible);
    }
  }
}
