package io.supervised.engine.call;

import io.supervised.engine.call.CallExchange.Later;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Runs a task about 50 times per second while it has work to do. Thread-safe. */
final class CallSweeper {

  private static final int MILLIS = 20;

  private final Later later;
  private final BooleanSupplier work;
  private final AtomicBoolean due = new AtomicBoolean();

  /**
   * Creates a sweeper that is idle until {@link #begin}.
   *
   * @param work the task; returns whether work remains
   */
  CallSweeper(Later later, BooleanSupplier work) {
    this.later = later;
    this.work = work;
  }

  /** Schedules a run, unless one is already scheduled. */
  void begin() {
    if (!due.get() && due.compareAndSet(false, true)) {
      later.run(MILLIS, this::run);
    }
  }

  /** Clears the flag first, so that work added during the run schedules another one. */
  private void run() {
    due.set(false);
    boolean left = true; // if the work fails
    try {
      left = work.getAsBoolean();
    } finally {
      if (left) {
        begin();
      }
    }
  }
}
