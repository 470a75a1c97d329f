package io.supervised.engine.registry.store;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Runs {@link StoreBackend#synchronize} when the backend or the node asks for it, and repeats it until it succeeds. Also repairs a backend that has gone back in time. Thread-safe. */
final class StoreSynchronizer {

  /** Missing entries may have been evicted, so only this many bytes of them wait in the backlog. */
  private static final int MAX_QUEUED_BYTES = 8 << 20;

  private static final int MAX_WHILE_FAILING = 256;

  private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** More than it takes the writer to report an outage, which is the usual cause. */
  private static final int MAX_FAILED_CHECKS = 10;

  private final StoreBackend backend;
  private final WriteBacklog backlog;
  private final StoreStatus status;
  private final LocalEntries all;
  private final Set<LocalEntries> requested = ConcurrentHashMap.newKeySet();
  private final StoreBackoff retries = new StoreBackoff(StoreBackoff.SYNCHRONIZATION);
  private final AtomicBoolean repairDue = new AtomicBoolean();

  private volatile boolean stopping;

  // confined to the caller of watch
  private long lastCheck = System.nanoTime();
  private int failedChecks;

  StoreSynchronizer(
      StoreBackend backend, WriteBacklog backlog, StoreStatus status, LocalEntries all) {
    this.backend = backend;
    this.backlog = backlog;
    this.status = status;
    this.all = all;
  }

  /** Returns at once. Equal requests are coalesced. */
  void request(LocalEntries entries) {
    requested.add(entries);
  }

  /** The data grid is about to stop, after which its entries cannot be read. From now on, only {@link #runNow} tells of a failure. */
  void prepareClose() {
    stopping = true;
  }

  /** Checks the backend for lost changes once a second, also while a synchronization runs. */
  void watch(EntryLookup registry) {
    if (System.nanoTime() - lastCheck >= CHECK_NANOS) {
      try {
        backend.checkForLoss(registry);
        failedChecks = 0;
      } catch (Exception | Error failure) {
        StoreLog.LOG.debug("store not checked for lost changes", failure);
        if (++failedChecks % MAX_FAILED_CHECKS == 0) {
          request(all); // which reports the failure if it persists
        }
      }
      lastCheck = System.nanoTime();
    }
    if (backend.hasRolledBack()) {
      status.rolledBack();
      repairDue.set(true);
    }
  }

  /** Whether a synchronization waits for its turn. Never blocks. */
  boolean hasWork() {
    return !requested.isEmpty() || repairDue.get();
  }

  synchronized void runIfDue() {
    if (backend.isStale() || repairDue.get()) {
      requested.add(all);
    }
    for (LocalEntries entries : List.copyOf(requested)) {
      if (retries.nanosUntilDue() <= 0) {
        requested.remove(entries);
        attempt(entries);
      }
    }
  }

  private void attempt(LocalEntries entries) {
    boolean repairing = entries.equals(all) && repairDue.getAndSet(false);
    try {
      if (repairing) {
        repair();
      } else {
        backend.synchronize(entries, queue(backlog::awaitCatchUp));
      }
      retries.reset();
      status.synchronizationDone();
    } catch (Exception | Error failure) {
      repairDue.compareAndSet(false, repairing);
      requested.add(entries);
      retries.failed();
      if (retries.isPersistent() && !stopping) {
        status.synchronizationFailed(FailureText.of(failure));
      }
    }
  }

  private void repair() throws Exception {
    Consumer<EntryChange> queue =
        queue(backlog::awaitCatchUp).andThen(change -> status.repairing());
    backend.synchronize(all, queue);
    backlog.awaitCatchUp(); // the read must see the tombstones that this has written back
    backend.read((key, stored) -> all.purgedBy(key, stored).ifPresent(newer -> {
      queue.accept(new EntryChange(key, newer, true));
      queue.accept(new EntryChange(RegistryKey.stateOf(key), newer, true));
    }));
    backlog.awaitCatchUp();
    if (backlog.isBehind()) {
      throw new IllegalStateException("the store is failing");
    } else if (!repairDue.get()) {
      status.repaired();
    }
  }

  /** Synchronizes in the caller's thread, with one immediate retry; returns the reason if both attempts fail. */
  Optional<String> runNow(LocalEntries entries, Runnable drain) {
    return failureOf(entries, drain).flatMap(first -> failureOf(entries, drain));
  }

  private Optional<String> failureOf(LocalEntries entries, Runnable drain) {
    try {
      backend.synchronize(entries, queue(drain));
      return Optional.empty();
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return Optional.of(FailureText.of(failure));
    }
  }

  /** {@code drain} returns once the backlog is written, or the store fails. */
  private Consumer<EntryChange> queue(Runnable drain) {
    AtomicLong queued = new AtomicLong();
    return change -> {
      if (queued.addAndGet(change.entry().length) > MAX_QUEUED_BYTES) {
        queued.set(0);
        drain.run();
      }
      if (backlog.isSuspended() && backlog.size() > MAX_WHILE_FAILING) {
        throw new IllegalStateException("the store is failing");
      }
      backlog.add(change);
    };
  }
}
