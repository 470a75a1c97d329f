package io.supervised.engine.node.schedule;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.node.log.EngineLog;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Runs scheduled tasks on one thread, so a task that blocks delays all others. */
public final class TaskTimer implements Scheduler, AutoCloseable {

  private final ScheduledThreadPoolExecutor thread;
  private final long origin = System.nanoTime();

  public TaskTimer(String threadName) {
    this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory(threadName));
    // cancelled long-term timers must not outlive their children
    thread.setRemoveOnCancelPolicy(true);
  }

  public ScheduledExecutorService executor() {
    return thread;
  }

  @Override
  public void after(long millis, Runnable task) {
    ThreadPools.offer(thread, () -> attempt(task), millis);
  }

  /** Repeats the task even after it has thrown, for example an {@code OutOfMemoryError}, because the protocol's tick must not stop. */
  public void withFixedDelay(Duration delay, Runnable task) {
    long millis = delay.toMillis();
    var _ =
        thread.scheduleWithFixedDelay(() -> attempt(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  /**
   * As {@link #withFixedDelay}, but at multiples of the period, so that the tasks of this timer wake its thread together. Runs that are missed are
   * not made up for.
   */
  public void every(Duration period, Runnable task) {
    long nanos = period.toNanos();
    AtomicLong ended = new AtomicLong(System.nanoTime() - nanos);
    Runnable unlessJustRun = () -> {
      if (System.nanoTime() - ended.get() >= nanos / 2) {
        attempt(task);
        ended.set(System.nanoTime());
      }
    };
    var _ =
        thread.scheduleAtFixedRate(unlessJustRun, untilNext(period), nanos, TimeUnit.NANOSECONDS);
  }

  /** The nanoseconds until the next multiple of the period. */
  private long untilNext(Duration period) {
    return period.toNanos() - (System.nanoTime() - origin) % period.toNanos();
  }

  /** Repeats a task at the short period while {@code busy} holds, and otherwise at the long one. The condition must not block. */
  public void every(
      Duration busyPeriod, Duration restingPeriod, BooleanSupplier busy, Runnable task) {
    // The runs between two long periods. Each schedules the next, and the long period resumes them
    // after a failure.
    class Burst {

      private boolean scheduled;

      void resume() {
        if (!scheduled) {
          run();
        }
      }

      private void run() {
        scheduled = false;
        attempt(task);
        if (busy.getAsBoolean()) {
          after(TimeUnit.NANOSECONDS.toMillis(untilNext(busyPeriod)) + 1, this::run);
          scheduled = true;
        }
      }
    }
    Burst burst = new Burst();
    every(restingPeriod, burst::resume);
    after(busyPeriod.toMillis(), burst::resume);
  }

  static void attempt(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error failed) {
      EngineLog.LOG.timerFailed(failed);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
