package io.supervised.engine.jdbc;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Limits the time spent waiting for a database. Drivers can hang for minutes in a network partition, and not all of them support a timeout.
 * The work therefore runs on a separate thread, which is abandoned if it is late. Thread-safe.
 */
final class TimeLimit {

  private static final int MAX_LATE_THREADS = 3;

  /** Late work may hang for ever, so further attempts are only delayed: by this much for each late thread. */
  private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Long enough for a busy caller to keep its thread, and short enough for none to outlive the application. */
  private static final long IDLE_MILLIS = 100;

  private final Executor threads = ThreadPools.growing(
      Integer.MAX_VALUE, IDLE_MILLIS, task -> DaemonThreads.create(task, threadName()));

  /** Counts down when late work has returned. */
  private final Set<CountDownLatch> late = ConcurrentHashMap.newKeySet();

  private volatile long lastAbortNanos;

  /**
   * Runs the work within a time limit.
   *
   * @param abort aborts the work if possible
   * @throws SQLTimeoutException if the work exceeds the limit, or too many earlier attempts are still running
   * @throws Exception if the work throws it
   */
  <V> V within(Duration limit, Callable<V> work, Runnable abort) throws Exception {
    late.removeIf(returned -> returned.getCount() == 0);
    if (late.size() >= MAX_LATE_THREADS
        && System.nanoTime() - lastAbortNanos < late.size() * DELAY_NANOS) {
      throw new SQLTimeoutException(
          "the database has not answered " + late.size() + " earlier requests yet");
    }
    FutureTask<V> task = new FutureTask<>(work);
    CountDownLatch returned = new CountDownLatch(1);
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    String name = threadName();
    threads.execute(() -> {
      if (!Thread.currentThread().getName().equals(name)) { // a system call
        Thread.currentThread().setName(name); // a thread dump shows for whom it works now
      }
      Thread.currentThread().setContextClassLoader(loader);
      task.run();
      returned.countDown();
    });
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
        lastAbortNanos = System.nanoTime();
        late.add(returned);
        threads.execute(abort); // some drivers open a connection for that, which may hang too
        task.cancel(true);
      }
    }
  }

  private static String threadName() {
    return Thread.currentThread().getName() + "-jdbc";
  }
}
