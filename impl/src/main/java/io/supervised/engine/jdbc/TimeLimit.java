package io.supervised.engine.jdbc;

import io.supervised.engine.text.Durations;
import io.supervised.engine.thread.DaemonThreads;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for a database no longer than its answer is of use. Drivers may hang for minutes in a network that is cut off, and not every one
 * can be told how long; so the work has a thread of its own, which is left to itself if it is late. Thread-safe.
 */
final class TimeLimit {

  private static final int MOST_LATE = 3;

  /** Late work may hang for ever, so further attempts are only delayed: by this much for each late thread. */
  private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Set<Thread> late = ConcurrentHashMap.newKeySet();
  private volatile long lastGivenUp;

  /**
   * Does the work, or gives up.
   *
   * @param giveUp ends the work if it can
   * @throws SQLTimeoutException if it takes longer, or too much is late already
   * @throws Exception what the work throws
   */
  <V> V within(Duration limit, Callable<V> work, Runnable giveUp) throws Exception {
    late.removeIf(thread -> !thread.isAlive());
    if (late.size() >= MOST_LATE && System.nanoTime() - lastGivenUp < late.size() * DELAY_NANOS) {
      throw new SQLTimeoutException(
          "the database has not answered " + late.size() + " earlier requests yet");
    }
    FutureTask<V> task = new FutureTask<>(work);
    Thread thread = start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw failed;
    } catch (TimeoutException late) {
      throw new SQLTimeoutException(
          "the database has not answered within " + Durations.format(limit));
    } finally {
      if (!task.isDone()) {
        lastGivenUp = System.nanoTime();
        late.add(thread);
        start(giveUp); // some drivers open a connection for that, which may hang too
        task.cancel(true);
      }
    }
  }

  private static Thread start(Runnable task) {
    Thread thread = DaemonThreads.create(task, Thread.currentThread().getName() + "-jdbc");
    thread.start();
    return thread;
  }
}
