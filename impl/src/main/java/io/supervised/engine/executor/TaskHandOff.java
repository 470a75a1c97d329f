package io.supervised.engine.executor;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A task that is submitted to a managed executor. It never runs on the submitting thread, which may be one that must not block, although
 * some saturated executors try to run it there.
 */
final class TaskHandOff implements Runnable {

  private final InterruptibleTask interruptible;
  private final Executor own;
  private final long since = System.nanoTime();
  private @Nullable Thread offering;
  private boolean sentBack;

  /**
   * Creates a handoff that has not been submitted.
   *
   * @param own runs the task if the managed executor does not
   */
  TaskHandOff(InterruptibleTask interruptible, Executor own) {
    this.interruptible = interruptible;
    this.own = own;
  }

  /**
   * Submits the task, and returns before it is known whether it runs.
   *
   * @throws RejectedExecutionException if it will not run; the executor may also throw other exceptions
   */
  void to(Executor lent) {
    offering = Thread.currentThread();
    try {
      lent.execute(this);
    } finally {
      offering = null;
    }
    if (sentBack) {
      throw new RejectedExecutionException(
          "the executor tried to run the task on the submitting thread");
    }
  }

  @Override
  public void run() {
    if (Thread.currentThread() == offering) { // a stale value never equals another thread
      sentBack = true;
    } else {
      interruptible.run();
    }
  }

  boolean isTaken() {
    return interruptible.hasBegun();
  }

  /** The time for which the task has been waiting. */
  long nanos() {
    return System.nanoTime() - since;
  }

  /** Runs the task on one of the node's own threads, unless it has started. */
  void takeBack() {
    if (!isTaken()) {
      own.execute(interruptible);
    }
  }
}
