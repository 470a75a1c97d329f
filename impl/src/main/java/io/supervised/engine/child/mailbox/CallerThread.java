package io.supervised.engine.child.mailbox;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A blocked local caller that runs its own call when the mailbox reaches it. That saves a thread of the
 * node, and the creation of a request. Thread-safe.
 */
public final class CallerThread {

  private @Nullable Runnable offered;
  private boolean answered;
  private volatile boolean declined;
  private volatile boolean gone;
  private volatile boolean running;

  /** Passes a turn to the caller without waiting. If this returns true, the caller is certain to run it. */
  synchronized boolean offer(Runnable turn) {
    if (gone || declined) {
      return false;
    }
    offered = turn;
    notifyAll();
    return true;
  }

  /** Runs offered turns on the current thread, until the call is answered or the time is up. A refused call may get another turn. */
  public void serve(long timeoutNanos) throws InterruptedException {
    long deadline = System.nanoTime() + timeoutNanos;
    try {
      for (Runnable turn = take(deadline); turn != null; turn = take(deadline)) {
        running = true;
        turn.run();
        running = false;
      }
    } finally {
      running = false;
      gone = true;
      Runnable last = poll();
      if (last != null) {
        last.run(); // refuses the call and releases the mailbox
      }
    }
  }

  private synchronized @Nullable Runnable take(long deadline) throws InterruptedException {
    while (offered == null && !answered && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return poll();
  }

  private synchronized @Nullable Runnable poll() {
    Runnable turn = offered;
    offered = null;
    return turn;
  }

  /** Ends {@link #serve}, because the call has an outcome. */
  public synchronized void markAnswered() {
    answered = true;
    notifyAll();
  }

  public boolean isRunning() {
    return running;
  }

  /** Leaves the call to a thread of the node. */
  public void decline() {
    declined = true;
  }

  public boolean hasDeclined() {
    return declined;
  }

  /** Whether the caller has stopped waiting. */
  public boolean isGone() {
    return gone;
  }
}
