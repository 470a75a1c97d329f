package io.supervised.engine.store;

import io.supervised.engine.store.Store.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs {@link StoreBackend#synchronize} when the medium or the node asks for it, and repeats it until it succeeds. Thread-safe. */
final class Synchronizer {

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
      medium.synchronize(entries, backlog::add);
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
  Optional<String> runNow(Entries entries) {
    return failureOf(entries).flatMap(first -> failureOf(entries));
  }

  private Optional<String> failureOf(Entries entries) {
    try {
      medium.synchronize(entries, backlog::add);
      return Optional.empty();
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return Optional.of(FailureText.of(failure));
    }
  }
}
