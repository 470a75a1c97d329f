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
   * Rests until {@link #begin}.
   *
   * @param work says whether something is left to look after
   */
  CallSweeper(Later later, BooleanSupplier work) {
    this.later = later;
    this.work = work;
  }

  /** There is something to look after. */
  void begin() {
    if (!due.get() && due.compareAndSet(false, true)) {
      later.run(MILLIS, this::run);
    }
  }

  /** Whatever comes from now on begins it again, so nothing is missed. */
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
