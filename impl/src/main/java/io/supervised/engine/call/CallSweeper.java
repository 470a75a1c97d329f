package io.supervised.engine.call;

import io.supervised.engine.base.thread.Scheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Runs a task about 50 times per second while it has work to do. Thread-safe. */
final class CallSweeper {

  static final int INTERVAL_MILLIS = 20;

  private final Scheduler scheduler;
  private final BooleanSupplier work;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /**
   * Creates a sweeper that is idle until {@link #schedule}.
   *
   * @param work the task; returns whether work remains
   */
  CallSweeper(Scheduler scheduler, BooleanSupplier work) {
    this.scheduler = scheduler;
    this.work = work;
  }

  /** Schedules a run, unless one is already scheduled. */
  void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      scheduler.after(INTERVAL_MILLIS, this::run);
    }
  }

  /** Clears the flag first, so that work added during the run schedules another one. */
  private void run() {
    scheduled.set(false);
    boolean workRemains = true; // if the work fails
    try {
      workRemains = work.getAsBoolean();
    } finally {
      if (workRemains) {
        schedule();
      }
    }
  }
}
