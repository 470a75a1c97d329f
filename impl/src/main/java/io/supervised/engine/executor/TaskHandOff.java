package io.supervised.engine.executor;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A task as it is offered to somebody else's threads. The thread that offers it does not run it, although some executors would have it
 * do so when they are full: it may be one that must not wait.
 */
final class TaskHandOff implements Runnable {

  private final InterruptibleTask interruptible;
  private final Executor own;
  private final long since = System.nanoTime();
  private @Nullable Thread offering;
  private boolean sentBack;

  /**
   * Not offered yet.
   *
   * @param own runs the task if nobody else does
   */
  TaskHandOff(InterruptibleTask interruptible, Executor own) {
    this.interruptible = interruptible;
    this.own = own;
  }

  /**
   * Offers it, and returns before it is known whether it runs.
   *
   * @throws RejectedExecutionException if it won't; the executor may also throw something else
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
    if (Thread.currentThread() == offering) { // what other threads see of it is never themselves
      sentBack = true;
    } else {
      interruptible.run();
    }
  }

  boolean isTaken() {
    return interruptible.hasBegun();
  }

  /** How long it has been waiting. */
  long nanos() {
    return System.nanoTime() - since;
  }

  /** Runs it on a thread of our own, unless it has begun. */
  void takeBack() {
    if (!isTaken()) {
      own.execute(interruptible);
    }
  }
}
