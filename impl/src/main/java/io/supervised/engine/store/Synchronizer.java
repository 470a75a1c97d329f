package io.supervised.engine.store;

import io.supervised.engine.store.Store.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Runs {@link StoreBackend#synchronize} when the medium or the node asks for it, and repeats it until it succeeds. Thread-safe. */
final class Synchronizer {

  /** Missing entries may have been evicted, so only this many bytes of them wait in the backlog. */
  private static final int MAX_QUEUED_BYTES = 8 << 20;

  private static final int MAX_WHILE_FAILING = 256;

  private final StoreBackend medium;
  private final Backlog backlog;
  private final StoreStatus status;
  private final Entries all;
  private final Set<Entries> requested = ConcurrentHashMap.newKeySet();
  private final Retries retries = new Retries(Duration.ofSeconds(10));

  Synchronizer(StoreBackend medium, Backlog backlog, StoreStatus status, Entries all) {
    this.medium = medium;
    this.backlog = backlog;
    this.status = status;
    this.all = all;
  }

  /** Returns at once. Equal requests are coalesced. */
  void request(Entries entries) {
    requested.add(entries);
  }

  synchronized void runIfDue() {
    if (medium.isStale()) {
      requested.add(all);
    }
    for (Entries entries : List.copyOf(requested)) {
      if (retries.nanosUntilDue() <= 0) {
        requested.remove(entries);
        attempt(entries);
      }
    }
  }

  private void attempt(Entries entries) {
    try {
      synchronize(entries, backlog::awaitCatchUp);
      retries.reset();
      status.synchronizationDone();
    } catch (Exception | Error failure) {
      requested.add(entries);
      retries.failed();
      if (retries.isPersistent()) {
        status.synchronizationFailed(FailureText.of(failure));
      }
    }
  }

  /** Synchronizes in the caller's thread, with one immediate retry; returns the reason if both attempts fail. */
  Optional<String> runNow(Entries entries, Runnable drain) {
    return failureOf(entries, drain).flatMap(first -> failureOf(entries, drain));
  }

  private Optional<String> failureOf(Entries entries, Runnable drain) {
    try {
      synchronize(entries, drain);
      return Optional.empty();
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return Optional.of(FailureText.of(failure));
    }
  }

  /** {@code drain} returns once the backlog is written, or the store fails. */
  private void synchronize(Entries entries, Runnable drain) throws Exception {
    AtomicLong queued = new AtomicLong();
    medium.synchronize(entries, change -> {
      if (queued.addAndGet(change.entry().length) > MAX_QUEUED_BYTES) {
        queued.set(0);
        drain.run();
      }
      if (backlog.isSuspended() && backlog.size() > MAX_WHILE_FAILING) {
        throw new IllegalStateException("the store is failing");
      }
      backlog.add(change);
    });
  }
}
