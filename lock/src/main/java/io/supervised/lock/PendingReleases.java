package io.supervised.lock;

import io.supervised.Child;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Releases claims in the background, and retries until their children confirm it. It has a thread only while it retries. Thread-safe. */
final class PendingReleases implements AutoCloseable {

  private static final long RETRY_MILLIS = 250;

  private final Map<UUID, HoldRequest<?>> failed = new ConcurrentHashMap<>();
  // discards retries after close: the locks of a stopped node are free anyway
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1, PendingReleases::thread, new ThreadPoolExecutor.DiscardPolicy());

  PendingReleases() {
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "supervised-lock-release");
    thread.setDaemon(true);
    return thread;
  }

  /** Sends the release without waiting. Later calls of this node to the same lock arrive after it. */
  void add(HoldRequest<?> claim) {
    claim.releaseAsync().whenComplete((released, failure) -> {
      if (failure != null) {
        failed.put(claim.id(), claim);
        var _ = timer.schedule(() -> retry(claim.id()), RETRY_MILLIS, TimeUnit.MILLISECONDS);
      }
    });
  }

  /** Sends the failed releases of a lock or semaphore at once, so that they precede the next attempt to acquire it. */
  void retryNow(Child<?> child) {
    failed.values().stream()
        .filter(claim -> claim.child().name().equals(child.name()))
        .map(HoldRequest::id)
        .toList()
        .forEach(this::retry);
  }

  private void retry(UUID id) {
    HoldRequest<?> claim = failed.remove(id);
    if (claim != null) {
      add(claim);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
