package io.supervised.engine.child;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A blocked local caller that runs its own call when the mailbox reaches it. The call then sees the caller's request, as it does when the
 * child is idle. CDI has no portable way to share a request with another thread. Thread-safe.
 */
public final class CallerThread {

  /** The result of {@link #execute}. */
  enum Result {
    RAN,
    DECLINED,
    CALLER_GONE
  }

  private record Turn(BooleanSupplier task, CompletableFuture<Result> result) {}

  private @Nullable Turn offered;
  private boolean released;
  private volatile boolean running;

  /** Runs a task on the caller's thread and waits for it. The task returns false to decline that thread. */
  Result execute(BooleanSupplier task) {
    Turn turn = new Turn(task, new CompletableFuture<>());
    synchronized (this) {
      if (released) {
        return Result.CALLER_GONE;
      }
      offered = turn;
      notifyAll();
    }
    return turn.result().join();
  }

  /** Runs offered tasks on the current thread, until {@link #release} or the timeout. A refused call may be offered again. */
  public void serve(long timeoutNanos) throws InterruptedException {
    long deadline = System.nanoTime() + timeoutNanos;
    for (Turn turn = take(deadline); turn != null; turn = take(deadline)) {
      boolean ran = true;
      running = true;
      try {
        ran = turn.task().getAsBoolean();
      } finally {
        running = false;
        turn.result().complete(ran ? Result.RAN : Result.DECLINED);
      }
    }
  }

  private synchronized @Nullable Turn take(long deadline) throws InterruptedException {
    while (offered == null && !released && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    Turn turn = offered;
    offered = null;
    return turn;
  }

  public boolean isRunning() {
    return running;
  }

  /** Ends {@link #serve} and accepts no more tasks. Must be called when the caller stops waiting, for whatever reason. */
  public synchronized void release() {
    released = true;
    if (offered != null) {
      offered.result().complete(Result.CALLER_GONE);
      offered = null;
    }
    notifyAll();
  }
}
