package io.supervised.engine.call;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds remote calls to children that are about to start on this node, so that their callers need not poll. Calls to one child leave in
 * the order of their arrival. Thread-safe; it dispatches no call under a lock.
 */
final class EarlyCalls {
  /** A start that takes longer is left to the caller's retries, which also follow a child that starts elsewhere. */
  static final long MAX_HOLD_MILLIS = 240;

  private static final long FIRST_CHECK_MILLIS = 16;

  /** A call that is held. */
  @FunctionalInterface
  interface Held {
    /** Dispatches or refuses the call. Returns false instead if {@code mayWait} and its child is still about to start. */
    boolean release(boolean mayWait);
  }

  private final Map<String, Line> lines = new ConcurrentHashMap<>();
  private final Scheduler scheduler;

  /** The lines that await their first check. Most have ended by then, so they share one timer. */
  private List<Line> unchecked = new ArrayList<>(); // guarded by this

  EarlyCalls(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Holds a call if earlier ones to its child are held. */
  boolean append(String child, Held call) {
    Line line = lines.get(child);
    return line != null && line.add(call);
  }

  void hold(String child, Held call) {
    Line created = new Line(child, call);
    for (Line line = lines.putIfAbsent(child, created);
        line != null;
        line = lines.putIfAbsent(child, created)) {
      if (line.add(call)) {
        return;
      }
    }
    if (addUnchecked(created)) {
      scheduler.after(FIRST_CHECK_MILLIS, () -> Batch.run(this::checkNewLines));
    }
  }

  /** Each check is a task of its own, so that a failure strands no other line. */
  private void checkNewLines() {
    for (Line line : takeUnchecked()) {
      Batch.runAtEnd(() -> line.check(FIRST_CHECK_MILLIS, FIRST_CHECK_MILLIS));
    }
  }

  /** Returns whether it is the first. */
  private synchronized boolean addUnchecked(Line line) {
    return unchecked.add(line) && unchecked.size() == 1;
  }

  private synchronized List<Line> takeUnchecked() {
    List<Line> due = unchecked;
    unchecked = new ArrayList<>();
    return due;
  }

  void onStartOutcome(String child) {
    Line line = lines.get(child);
    if (line != null) {
      line.release(true);
    }
  }

  private final class Line {
    private final String child;
    private final Deque<Held> calls = new ArrayDeque<>(1);
    private boolean releasing;

    /** Whether another thread has asked for a release during this one, which may have looked at the child too early. */
    private boolean askedAgain;

    Line(String child, Held first) {
      this.child = child;
      calls.add(first);
    }

    /** False if the line has ended. */
    synchronized boolean add(Held call) {
      return !calls.isEmpty() && calls.add(call);
    }

    /** A start that the holder cannot decide is not reported, so the line also checks with exponential backoff. */
    void check(long lastDelay, long waited) {
      release(waited < MAX_HOLD_MILLIS);
      if (first() != null) {
        long delay = Math.min(2 * lastDelay, MAX_HOLD_MILLIS);
        scheduler.after(delay, () -> check(delay, waited + delay));
      }
    }

    private synchronized @Nullable Held first() {
      return calls.peek();
    }

    void release(boolean mayWait) {
      if (!beginRelease()) {
        return;
      }
      boolean again;
      try {
        // a call stays in the line while it is dispatched, so that a new one cannot overtake it
        for (Held next = first(); next != null && next.release(mayWait); next = first()) {
          removeFirst();
        }
      } finally {
        again = endRelease();
      }
      if (again) {
        release(true);
      }
    }

    private synchronized boolean beginRelease() {
      askedAgain = releasing;
      releasing = true;
      return !askedAgain;
    }

    private synchronized boolean endRelease() {
      releasing = false;
      return askedAgain;
    }

    private synchronized void removeFirst() {
      calls.remove();
      if (calls.isEmpty()) {
        lines.remove(child, this);
      }
    }
  }
}
