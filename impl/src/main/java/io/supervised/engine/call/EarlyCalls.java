package io.supervised.engine.call;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Holds remote calls to children that are about to start on this node, so that their callers need not poll. Calls to one child leave in
 * the order of their arrival. Thread-safe; it dispatches no call under a lock.
 */
final class EarlyCalls {
  /** A start that takes longer is left to the caller's retries, which also follow a child that starts elsewhere. */
  static final long MAX_HOLD_MILLIS = 240;

  private static final long TICK_MILLIS = 16;

  /** Once this many calls have found no place among the starts in one tick, the later ones do not ask. */
  private static final int MAX_MISSES = 16;

  /** A call that does not ask for a place is still checked this often, because its child may have moved. */
  private static final long MAX_UNCHECKED_MILLIS = 1_000;

  /** A call that is held. */
  interface Held {
    /**
     * Dispatches or refuses the call. Returns false instead if {@code mayWait} and its child is still about to start,
     * or if the node has too many starts to begin that one.
     */
    boolean release(boolean mayWait);

    /** The time until its deadline. */
    long nanosLeft();
  }

  private final Map<String, Line> lines = new ConcurrentHashMap<>();
  private final Scheduler scheduler;

  /** The lines that await the next tick. Most end within a few ticks, so they share one timer. */
  private List<Line> ticking = new ArrayList<>(); // guarded by this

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
    awaitTick(created);
  }

  private void awaitTick(Line line) {
    if (addTicking(line)) {
      scheduler.after(TICK_MILLIS, () -> Batch.run(this::tick));
    }
  }

  /** Each line has a task of its own, so that a failure strands no other one. */
  private void tick() {
    AtomicInteger misses = new AtomicInteger();
    for (Line line : takeTicking()) {
      Batch.runAtEnd(() -> line.tick(misses));
    }
  }

  /** Returns whether it is the first. */
  private synchronized boolean addTicking(Line line) {
    return ticking.add(line) && ticking.size() == 1;
  }

  private synchronized List<Line> takeTicking() {
    List<Line> due = ticking;
    ticking = new ArrayList<>();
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
    private long waitedMillis;
    private long nextCheckMillis = TICK_MILLIS;
    private volatile long checkBelowNanosLeft = Long.MIN_VALUE;

    /** Whether another thread has asked for a release during this one, which may have looked at the child too early. */
    private boolean askedAgain;

    Line(String child, Held first) {
      this.child = child;
      calls.add(first);
    }

    /** False if the line has ended. */
    synchronized boolean add(Held call) {
      checkBelowNanosLeft = Long.MAX_VALUE; // the call may pass the start limit
      return !calls.isEmpty() && calls.add(call);
    }

    /** A start that the holder cannot decide is not reported, so the line also checks with exponential backoff. */
    void tick(AtomicInteger misses) {
      waitedMillis += TICK_MILLIS;
      if (waitedMillis > MAX_HOLD_MILLIS) {
        askForPlace(misses);
      } else if (waitedMillis >= nextCheckMillis) {
        nextCheckMillis = Math.min(2 * waitedMillis + TICK_MILLIS, MAX_HOLD_MILLIS);
        release(waitedMillis < MAX_HOLD_MILLIS);
      }
      if (first() != null) {
        awaitTick(this);
      }
    }

    /** Only the start limit holds a call so long. It is checked more often as its deadline nears, to be refused in time. */
    private void askForPlace(AtomicInteger misses) {
      Held first = first();
      long left = first == null ? 0 : first.nanosLeft();
      if (misses.get() < MAX_MISSES
          || waitedMillis >= nextCheckMillis
          || left <= checkBelowNanosLeft) {
        nextCheckMillis = waitedMillis + MAX_UNCHECKED_MILLIS;
        checkBelowNanosLeft = left - left / 4;
        release(false);
        misses.addAndGet(first() == null ? 0 : 1);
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
