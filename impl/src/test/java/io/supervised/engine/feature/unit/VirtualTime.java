package io.supervised.engine.feature.unit;

import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.executor.ThreadKind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs tasks in the order of their simulated times. Only one thread runs at any moment, and a task that blocks passes
 * control to another one, so the seed determines the whole schedule.
 */
final class VirtualTime implements InstantSource {

  /** A notification is invisible here, so a task that waits on a monitor checks its condition about this often. */
  private static final long MONITOR_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  final Random random;

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Map<Worker, BooleanSupplier> blocked = new LinkedHashMap<>();
  private final Deque<Worker> idle = new ArrayDeque<>();
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private long nanos;
  private long numbers;

  VirtualTime(long seed) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
  }

  /** Runs a task and all that follows from it. Throws if a task has thrown, or remains blocked. */
  void run(Runnable first) {
    after(0, first);
    passControl();
    finished.join();
  }

  @Override
  public Instant instant() {
    return Instant.EPOCH.plus(Duration.ofDays(20_000)).plusNanos(nanos);
  }

  void after(long millis, Runnable task) {
    var _ = schedule(TimeUnit.MILLISECONDS.toNanos(millis), task);
  }

  /** Blocks the running task. */
  void pause(long millis) {
    TaskClock.current().park(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** The threads of a node. Once killed, it sets no timer, but its stop may wait for one that is already set. */
  ChildThreads threads(BooleanSupplier alive) {
    Executor pool = task -> after(random.nextInt(3), task);
    return new ChildThreads(
        "",
        ThreadKind.PLATFORM.makers(getClass().getClassLoader()),
        Optional.empty(),
        getClass().getClassLoader(),
        new ScheduledThreadPoolExecutor(0)) {
      @Override
      public void execute(Runnable task) {
        pool.execute(task);
      }

      @Override
      public Executor calls() {
        return pool;
      }

      @Override
      public Executor callbacks() {
        return pool;
      }

      @Override
      public ScheduledFuture<?> schedule(Runnable task, long millis) {
        boolean set = alive.getAsBoolean();
        return VirtualTime.this.schedule(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
          if (set) {
            task.run();
          }
        });
      }
    };
  }

  private Event schedule(long delayNanos, Runnable task) {
    Event event = new Event(nanos + Math.max(0, delayNanos), task);
    events.add(event);
    return event;
  }

  private void passControl() {
    if (idle.isEmpty()) {
      new Worker().start();
    } else {
      idle.pop().wake();
    }
  }

  private final class Event extends FutureTask<Void> implements ScheduledFuture<Void> {
    private final long due;
    private final long number = numbers++;

    Event(long due, Runnable task) {
      super(task, null);
      this.due = due;
    }

    @Override
    protected void setException(Throwable thrown) {
      finished.completeExceptionally(thrown);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed delayed) {
      Event other = (Event) delayed;
      return due == other.due ? Long.compare(number, other.number) : Long.compare(due, other.due);
    }
  }

  private final class Worker extends Thread implements TaskClock {
    private final Semaphore turn = new Semaphore(0);
    private Object awaitedMonitor;

    Worker() {
      super("simulation");
      setDaemon(true);
    }

    @Override
    public void run() {
      while (!finished.isDone()) {
        Worker released = firstReleased();
        if (released != null) {
          blocked.remove(released);
          switchTo(released);
        } else if (!events.isEmpty()) {
          Event next = events.remove();
          nanos = next.due;
          next.run();
        } else if (blocked.isEmpty()) {
          finished.complete(null);
        } else {
          Error stuck = new AssertionError("a task waits for ever");
          stuck.setStackTrace(blocked.keySet().iterator().next().getStackTrace());
          finished.completeExceptionally(stuck);
        }
      }
      if (!idle.isEmpty()) {
        passControl(); // so that it ends too
      }
    }

    private Worker firstReleased() {
      for (Map.Entry<Worker, BooleanSupplier> each : blocked.entrySet()) {
        if (each.getValue().getAsBoolean()) {
          return each.getKey();
        }
      }
      return null;
    }

    private void switchTo(Worker other) {
      idle.push(this);
      other.wake();
      turn.acquireUninterruptibly();
    }

    private void wake() {
      Object monitor = awaitedMonitor;
      turn.release();
      if (monitor != null) {
        synchronized (monitor) {
          monitor.notifyAll();
        }
      }
    }

    private void resumeAfter(long delayNanos) {
      var _ = schedule(delayNanos, () -> ((Worker) currentThread()).switchTo(this));
    }

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public Instant now() {
      return instant();
    }

    @Override
    public Random random() {
      return random;
    }

    @Override
    public void park(long delayNanos) {
      resumeAfter(delayNanos);
      passControl();
      turn.acquireUninterruptibly();
    }

    @Override
    public void timedWait(Object monitor, long delayNanos) throws InterruptedException {
      await(monitor);
    }

    @Override
    public void await(Object monitor) throws InterruptedException {
      awaitedMonitor = monitor;
      resumeAfter(random.nextLong(2 * MONITOR_POLL_NANOS));
      passControl();
      while (!turn.tryAcquire()) {
        monitor.wait();
      }
      awaitedMonitor = null;
    }

    @Override
    public void block(ForkJoinPool.ManagedBlocker blocker) {
      blocked.put(this, blocker::isReleasable);
      passControl();
      turn.acquireUninterruptibly();
    }
  }
}
