package io.supervised.engine.base.thread;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** The kinds of pool that {@link java.util.concurrent.Executors} lacks. */
public final class ThreadPools {

  /** Long enough that a task which runs every second keeps its thread. */
  private static final long BURST_IDLE_MILLIS = 1_500;

  private ThreadPools() {}

  /** Submits a task that is pointless once the pool has shut down, and is then dropped. */
  public static void offer(Executor pool, Runnable task) {
    try {
      pool.execute(task);
    } catch (RejectedExecutionException ended) {
      Logger.getLogger(ThreadPools.class).trace("a task was dropped", ended);
    }
  }

  /** As {@link #offer(Executor, Runnable)}, for a task that runs after a delay. */
  public static void offer(ScheduledExecutorService timer, Runnable task, long millis) {
    offer(
        due -> {
          var _ = timer.schedule(due, millis, TimeUnit.MILLISECONDS);
        },
        task);
  }

  /** Gives each task a thread at once, and refuses it beyond the limit. Idle threads end. */
  public static ThreadPoolExecutor growing(int max, long idleMillis, ThreadFactory threads) {
    return new ThreadPoolExecutor(
        0, max, idleMillis, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), threads);
  }

  /** Gives each task a thread at once. For rare tasks that come together, whose threads end soon afterwards. */
  public static ThreadPoolExecutor forBursts(ThreadFactory threads) {
    return growing(Integer.MAX_VALUE, BURST_IDLE_MILLIS, threads);
  }

  /** Runs tasks in order on one thread, which ends when it is idle. */
  public static ThreadPoolExecutor serial(long idleMillis, ThreadFactory threads) {
    return new ThreadPoolExecutor(
        0, 1, idleMillis, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), threads);
  }

  /** Runs tasks on one thread. A new task replaces the one that is waiting. */
  public static ThreadPoolExecutor latestOnly(ThreadFactory threads) {
    var dropWaiting = new ThreadPoolExecutor.DiscardOldestPolicy();
    return new ThreadPoolExecutor(
        1, 1, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1), threads, dropWaiting);
  }
}
