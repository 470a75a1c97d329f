package io.supervised.engine.child;

import io.supervised.engine.log.ChildLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks the running calls of an activation and their threads. Thread-safe. */
final class RunningCalls {

  private volatile @Nullable Set<Running> beside; // null before the first
  private volatile @Nullable Running alone; // a field of its own, since most calls are of that kind

  /** A running call. */
  static final class Running {

    private final Thread thread = Thread.currentThread();
    private final long since = System.nanoTime();
    private final boolean concurrent;
    private final boolean ours;
    private boolean interrupted;
    private boolean over;
    private boolean reported;

    private Running(boolean concurrent, boolean ours) {
      this.concurrent = concurrent;
      this.ours = ours;
    }

    Thread thread() {
      return thread;
    }

    long nanos() {
      return System.nanoTime() - since;
    }

    /** Returns true only the first time, so that a stuck call is logged once. */
    synchronized boolean isNews() {
      boolean news = !reported;
      reported = true;
      return news;
    }

    private synchronized void interrupt() {
      if (ours && !over) {
        interrupted = true;
        thread.interrupt();
      }
    }

    /** Clears an interrupt that was meant for the call, so that it does not affect the thread's next task. */
    private synchronized boolean end() {
      over = true;
      return interrupted && Thread.interrupted();
    }
  }

  /**
   * Registers a call that starts on this thread.
   *
   * @param concurrent whether others may run at the same time
   * @param ours whether the thread belongs to the node and not to the caller, so that it may be interrupted
   */
  Running begin(boolean concurrent, boolean ours) {
    Running call = new Running(concurrent, ours);
    if (concurrent) {
      begun().add(call);
    } else {
      alone = call;
    }
    return call;
  }

  private synchronized Set<Running> begun() {
    Set<Running> calls = beside;
    if (calls == null) { // most children have no concurrent methods
      calls = ConcurrentHashMap.newKeySet();
      beside = calls;
    }
    return calls;
  }

  private Set<Running> beside() {
    Set<Running> calls = beside;
    return calls == null ? Set.of() : calls;
  }

  void end(Running call) {
    if (call.concurrent) {
      beside().remove(call);
    } else {
      alone = null;
    }
    if (call.end()) {
      ChildLog.LOG.trace("a call ended while it was being interrupted");
    }
  }

  void forEach(Consumer<Running> consumer) {
    Running call = alone;
    if (call != null) {
      consumer.accept(call);
    }
    beside().forEach(consumer);
  }

  /** Whether a call has been running for at least the given time. */
  boolean isOneOf(long nanos) {
    Running call = alone;
    return (call != null && call.nanos() >= nanos)
        || beside().stream().anyMatch(other -> other.nanos() >= nanos);
  }

  boolean areAny() {
    return alone != null || !beside().isEmpty();
  }

  /** Interrupts the calls that do not run on their caller's thread. */
  void interrupt() {
    forEach(Running::interrupt);
  }
}
