package io.supervised.engine.node.schedule;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.node.log.EngineLog;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** Runs the periodic tasks that may block or scan. Each running task has its own thread, so none delays another. Thread-safe. */
public final class BlockingScheduler implements Scheduler, AutoCloseable {

  /** Longer than the period of the frequent tasks, which would otherwise start a thread for each turn. */
  private static final long IDLE_MILLIS = 3_000;

  private final TaskTimer timer;
  private final ExecutorService threads;

  /** Creates a scheduler that uses {@code timer} only to hand the due tasks to their threads. */
  BlockingScheduler(TaskTimer timer, String threadName) {
    this.timer = timer;
    this.threads =
        ThreadPools.growing(Integer.MAX_VALUE, IDLE_MILLIS, DaemonThreads.factory(threadName));
  }

  @Override
  public void after(long millis, Runnable task) {
    timer.after(millis, () -> start(task, () -> after(Backoff.PERSISTENT.millis(), task)));
  }

  /** As {@link TaskTimer#every(Duration, Runnable)}; a turn is skipped while the previous one runs. */
  public void every(Duration period, Runnable task) {
    timer.every(period, oneAtATime(task));
  }

  /** As {@link TaskTimer#every(Duration, Duration, BooleanSupplier, Runnable)}. */
  public void every(
      Duration busyPeriod, Duration restingPeriod, BooleanSupplier busy, Runnable task) {
    timer.every(busyPeriod, restingPeriod, busy, oneAtATime(task));
  }

  private Runnable oneAtATime(Runnable task) {
    Semaphore idle = new Semaphore(1);
    Runnable turn = () -> {
      try {
        task.run();
      } finally {
        idle.release();
      }
    };
    return () -> {
      if (idle.tryAcquire()) {
        start(turn, idle::release);
      }
    };
  }

  private void start(Runnable task, Runnable withoutThread) {
    try {
      threads.execute(() -> TaskTimer.attempt(task));
    } catch (RejectedExecutionException closed) {
      EngineLog.LOG.trace("task after the end of the node", closed);
    } catch (OutOfMemoryError noThread) {
      withoutThread.run();
      throw noThread;
    }
  }

  public boolean isClosed() {
    return threads.isShutdown();
  }

  /** Interrupts the running tasks. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
