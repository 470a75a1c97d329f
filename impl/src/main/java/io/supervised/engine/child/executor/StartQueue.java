package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Orders and paces the starts of children, of which a failover queues thousands. Those with a waiting call come first. About one start for each
 * core computes at a time, because more would only take CPU time from the calls and writes that end the failover. Starts that block get further
 * threads. Thread-safe.
 */
public final class StartQueue {

  private static final long SAMPLE_MILLIS = 5;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** A start that takes longer counts as blocked, so that none can hold up the others. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final int cores;
  private final Executor threads;
  private final Scheduler timer;
  private final Set<Runnable> called = new LinkedHashSet<>();
  private final Set<Runnable> uncalled = new LinkedHashSet<>();
  private final Map<Thread, Long> runningSince = new HashMap<>();

  /** The tasks that wait for a thread. Each will run whichever start is next then. */
  private int submitted;

  private int blocked;
  private boolean sampling;

  StartQueue(int cores, Executor threads, Scheduler timer) {
    this.cores = cores;
    this.threads = threads;
    this.timer = timer;
  }

  /** Queues a start, unless this throws because no thread is available. */
  public synchronized void add(Runnable start) {
    uncalled.add(start);
    try {
      admit();
    } catch (RuntimeException | Error noThread) {
      uncalled.remove(start);
      throw noThread;
    }
  }

  /** Has no effect on a start that has begun. */
  public synchronized void prefer(Runnable start) {
    if (uncalled.remove(start)) {
      called.add(start);
    }
  }

  /** Whether a start is preferred, and has not begun. */
  public synchronized boolean isPreferred(Runnable start) {
    return called.contains(start);
  }

  private void admit() {
    try {
      while (hasBacklog() && submitted + runningSince.size() < cores + 2 * blocked) {
        threads.execute(this::runNext);
        submitted++;
      }
    } finally {
      if (hasBacklog() && !sampling) {
        timer.after(SAMPLE_MILLIS, this::sample);
        sampling = true;
      }
    }
  }

  private boolean hasBacklog() {
    return submitted < called.size() + uncalled.size();
  }

  private void runNext() {
    try {
      take().run();
    } finally {
      ended();
    }
  }

  private synchronized Runnable take() {
    submitted--;
    runningSince.put(Thread.currentThread(), System.nanoTime());
    Iterator<Runnable> oldest = (called.isEmpty() ? uncalled : called).iterator();
    Runnable next = oldest.next();
    oldest.remove();
    return next;
  }

  private synchronized void ended() {
    runningSince.remove(Thread.currentThread());
    admit();
  }

  private synchronized void sample() {
    sampling = false;
    blocked = (int) runningSince.entrySet().stream()
        .filter(start -> System.nanoTime() - start.getValue() > SLOW_NANOS || waits(start.getKey()))
        .count();
    admit();
  }

  /** A thread that reads a socket is runnable, but in native code. The JVM tells nothing about a virtual thread. */
  private static boolean waits(Thread thread) {
    ThreadInfo info = THREADS.getThreadInfo(thread.getId());
    return info == null
        || info.isInNative()
        || info.getThreadState() == Thread.State.WAITING
        || info.getThreadState() == Thread.State.TIMED_WAITING;
  }
}
