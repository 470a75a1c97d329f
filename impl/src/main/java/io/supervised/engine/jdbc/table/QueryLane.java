package io.supervised.engine.jdbc.table;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.FailureText;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries one at a time, so that any number of callers takes one connection. The queries run on a thread of the lane: a caller that is
 * interrupted only stops waiting, and aborts no connection. The thread ends when the lane is idle. Thread-safe.
 */
final class QueryLane {

  private static final long IDLE_MILLIS = 200;

  private final ThreadPoolExecutor thread;
  private final Duration patience;
  private final Map<String, CompletableFuture<Long>> waitingCounts = new ConcurrentHashMap<>();
  private volatile @Nullable Thread runningTask;

  /** {@code patience} limits the wait of a caller, including that for the queries before its own. */
  QueryLane(String threadName, Duration patience) {
    this.patience = patience;
    this.thread = ThreadPools.serial(IDLE_MILLIS, DaemonThreads.factory(threadName));
  }

  /** @throws IllegalStateException if the query fails or is late, or if this thread is interrupted */
  <V> V call(Callable<V> query) {
    FutureTask<V> result = new FutureTask<>(query);
    if (Thread.currentThread().equals(runningTask)) {
      result.run();
    } else {
      thread.execute(result);
    }
    try {
      return await(result);
    } finally {
      result.cancel(false);
    }
  }

  /** Runs a task in the turn of one query, on the thread of the lane. Its own queries run at once. */
  void execute(Runnable task) {
    thread.execute(() -> {
      runningTask = Thread.currentThread();
      try {
        task.run();
      } finally {
        runningTask = null;
      }
    });
  }

  /** As {@link #call}, but callers with the same key share a query that has not begun yet. */
  long count(String key, Callable<Long> query) {
    CompletableFuture<Long> own = new CompletableFuture<>();
    CompletableFuture<Long> waiting = waitingCounts.putIfAbsent(key, own);
    if (waiting != null) {
      return await(waiting);
    }
    thread.execute(() -> {
      waitingCounts.remove(key); // a later caller must not get a count from before it asked
      try {
        own.complete(query.call());
      } catch (Exception | Error failed) {
        own.completeExceptionally(failed);
      }
    });
    return await(own);
  }

  private <V> V await(Future<V> result) {
    try {
      return Waits.get(result, patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(RegistryLog.LOG.queryInterrupted());
    } catch (TimeoutException late) {
      throw StoreLog.LOG.notQueried(StoreLog.LOG.queriesQueued(Durations.format(patience)));
    } catch (ExecutionException failed) {
      throw StoreLog.LOG.notQueried(
          FailureText.of(failed.getCause() == null ? failed : failed.getCause()));
    }
  }
}
