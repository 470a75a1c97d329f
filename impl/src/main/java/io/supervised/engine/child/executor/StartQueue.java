package io.supervised.engine.child.executor;

import io.supervised.engine.base.thread.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Orders and paces the starts of children, of which a failover queues thousands. Those with a waiting call come first. About one start for each
 * core computes at a time, because more would only take CPU time from the calls and writes that end the failover. Starts that block get further
 * threads. The start of a child that can be passivated also waits for the {@link ActivationRoom}. Thread-safe.
 */
public final class StartQueue {

  private static final long SAMPLE_MILLIS = 5;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** A start that takes longer counts as blocked, so that none can hold up the others. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final int cores;
  private final Executor threads;
  private final Scheduler timer;
  private final ActivationRoom room = new ActivationRoom();
  private final Line called = new Line(true);
  private final Line uncalled = new Line(false);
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

  /** The starts with or without a caller, in the order of their arrival. */
  private final class Line {
    final boolean hasCallers;
    final Set<Runnable> free = new LinkedHashSet<>();
    final Set<Runnable> needingRoom = new LinkedHashSet<>();

    Line(boolean hasCallers) {
      this.hasCallers = hasCallers;
    }

    int size() {
      return free.size() + needingRoom.size();
    }

    int ready() {
      return free.size() + (room.admits(hasCallers) ? needingRoom.size() : 0);
    }

    Optional<Runnable> take() {
      Iterator<Runnable> oldest =
          (free.isEmpty() && room.admits(hasCallers) ? needingRoom : free).iterator();
      if (!oldest.hasNext()) {
        return Optional.empty();
      }
      Runnable next = oldest.next();
      oldest.remove();
      return Optional.of(next);
    }
  }

  public ActivationRoom room() {
    return room;
  }

  /** Queues a start, unless this throws because no thread is available. */
  public synchronized void add(Runnable start, boolean needsRoom) {
    Set<Runnable> queue = needsRoom ? uncalled.needingRoom : uncalled.free;
    queue.add(start);
    try {
      admit();
    } catch (RuntimeException | Error noThread) {
      queue.remove(start);
      throw noThread;
    }
  }

  /** Has no effect on a start that has begun. */
  public synchronized void prefer(Runnable start) {
    if (uncalled.free.remove(start)) {
      called.free.add(start);
    } else if (uncalled.needingRoom.remove(start)) {
      called.needingRoom.add(start);
    }
  }

  /** Lets a start run without room, because its child has been asked to stop and will create no instance. */
  public synchronized void exempt(Runnable start) {
    if (uncalled.needingRoom.remove(start) || called.needingRoom.remove(start)) {
      uncalled.free.add(start);
    }
  }

  /** Whether a start is preferred, and has not begun. */
  public synchronized boolean isPreferred(Runnable start) {
    return called.free.contains(start) || called.needingRoom.contains(start);
  }

  private void admit() {
    try {
      while (submitted < called.ready() + uncalled.ready()
          && submitted + runningSince.size() < cores + 2 * blocked) {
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
      take().ifPresent(Runnable::run);
    } finally {
      ended();
    }
  }

  /** Empty if other starts have used up the room since the task was submitted. */
  private synchronized Optional<Runnable> take() {
    submitted--;
    runningSince.put(Thread.currentThread(), System.nanoTime());
    return called.take().or(uncalled::take);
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

  /** A thread that reads a socket is runnable, but in native code. The JVM tells nothing about a virtual thread of a managed executor. */
  private static boolean waits(Thread thread) {
    ThreadInfo info = THREADS.getThreadInfo(thread.threadId());
    return info == null
        || info.isInNative()
        || info.getThreadState() == Thread.State.WAITING
        || info.getThreadState() == Thread.State.TIMED_WAITING;
  }
}
