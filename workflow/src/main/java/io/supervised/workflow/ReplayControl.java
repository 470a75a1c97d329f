package io.supervised.workflow;

import org.jspecify.annotations.Nullable;

/** Makes the application's code leave one {@link Replay}, because the run must wait or has a fault. */
final class ReplayControl {

  /** The first reason why the run is stuck. */
  volatile @Nullable StuckException fault;

  private volatile @Nullable Thread thread = Thread.currentThread();
  private boolean suspended;

  /** Whether the code is leaving, so that no further operation may run. */
  boolean hasLeft() {
    return suspended || fault != null;
  }

  /** Lets further code run after a fault or a suspension. */
  void reset() {
    fault = null;
    suspended = false;
  }

  /** From now on, each thread is a foreign one. */
  void end() {
    thread = null;
  }

  /** Returns what the application's code has thrown. Its outcome does not count after a suspension. */
  @Nullable
  Throwable invoke(Runnable code) {
    Throwable thrown = null;
    try {
      code.run();
    } catch (Throwable any) {
      thrown = any;
    }
    if (hasLeft()) {
      throw suspend();
    }
    return thrown;
  }

  void continueOrSuspend() {
    if (!Thread.currentThread().equals(thread)) {
      StuckException foreign = Messages.otherThread();
      fault = foreign;
      throw foreign;
    } else if (hasLeft()) {
      throw suspend();
    }
  }

  Suspension suspend() {
    suspended = true;
    return new Suspension();
  }

  Suspension stop(StuckException reason) {
    if (fault == null) {
      fault = reason;
    }
    return suspend();
  }
}
