package io.supervised.lock;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Checks the holds whose owners wait for their loss. It has a thread only while there are any. Thread-safe. */
final class LossWatches implements AutoCloseable {

  private static final long CHECK_MILLIS = 100;

  private final Set<LossWatch> watched = ConcurrentHashMap.newKeySet();
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1, task -> daemon("supervised-lock-watch", task), new ThreadPoolExecutor.DiscardPolicy());

  LossWatches() {
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  /** Runs the application's reaction to a loss, which may block, and so must not share a thread. */
  static void announce(Runnable loss) {
    daemon("supervised-lock-lost", loss).start();
  }

  private static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Checks a hold until it is closed or lost. The first check also runs on the timer, outside the caller's unit of work and context. */
  void add(LossWatch watch) {
    watched.add(watch);
    timer.execute(() -> check(watch));
    if (timer.isShutdown()) {
      watch.lose();
    }
  }

  private void check(LossWatch watch) {
    if (watch.check()) {
      var _ = timer.schedule(() -> check(watch), CHECK_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      watched.remove(watch);
    }
  }

  /** The holds end with the application. */
  @Override
  public void close() {
    timer.shutdownNow();
    watched.forEach(LossWatch::lose);
  }
}
