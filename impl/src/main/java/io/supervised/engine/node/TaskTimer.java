package io.supervised.engine.node;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.node.log.EngineLog;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs scheduled tasks on one thread, so a task that blocks delays all others. */
final class TaskTimer implements Scheduler, AutoCloseable {

  private final ScheduledThreadPoolExecutor thread;

  TaskTimer(String threadName) {
    this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory(threadName));
    thread.setRemoveOnCancelPolicy(
        true); // cancelled long-term timers must not outlive their children
  }

  ScheduledExecutorService executor() {
    return thread;
  }

  @Override
  public void after(long millis, Runnable task) {
    try {
      Future<?> unused = thread.schedule(() -> attempt(task), millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      EngineLog.LOG.trace("task after the end of the node", closed);
    }
  }

  /** Repeats the task even after it has thrown, for example an {@code OutOfMemoryError}, because the protocol's tick must not stop. */
  void every(Duration period, Runnable task) {
    long millis = period.toMillis();
    Future<?> unused =
        thread.scheduleWithFixedDelay(() -> attempt(task), millis, millis, TimeUnit.MILLISECONDS);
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
