package io.supervised.engine.registry.store;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreBackoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * Retries the isolated entries of the {@link WriteBacklog} one by one, so that a row which the database rejects or has locked delays no batch. Also
 * detects a second cluster: it leaves rows that are newer than anything in this cluster's registry, and reports those of unknown epochs. Thread-safe.
 */
final class IsolatedWrites {

  /** These attempts take some seconds, in which the first report of a new holder reaches the registry. */
  private static final int ATTEMPTS_FOR_UNKNOWN_HOLDER = 9;

  private record Failed(EntryChange change, StoreBackoff retries) {}

  private final StoreBackend backend;
  private final WriteBacklog backlog;
  private final StoreStatus status;
  private final EntryLookup registry;
  private final OwnEpochs epochs;
  private final boolean refuses;
  private final Map<String, Failed> failed = new HashMap<>();

  IsolatedWrites(
      StoreBackend backend,
      WriteBacklog backlog,
      StoreStatus status,
      EntryLookup registry,
      OwnEpochs epochs,
      boolean refuses) {
    this.refuses = refuses;
    this.backend = backend;
    this.backlog = backlog;
    this.status = status;
    this.registry = registry;
    this.epochs = epochs;
  }

  /** Tries the entries that have changed or whose backoff has passed, as long as the store as a whole is available. */
  synchronized void retryDue(BooleanSupplier available) {
    for (EntryChange change : backlog.isolated()) {
      Failed last = failed.get(change.key());
      boolean due =
          last == null || !last.change().equals(change) || last.retries().nanosUntilDue() <= 0;
      if (due && available.getAsBoolean()) {
        attempt(
            change,
            newness -> isInRegistry(change.key(), newness)
                || (mayPrecedeRegistry(change) && isOfKnownHolder(change.key(), newness)));
      }
    }
  }

  /** Tries all entries at shutdown. The node has left the cluster by then, so newer rows of the remaining nodes are expected. */
  synchronized void retryAll() {
    int passesWithoutProgress = 0;
    while (passesWithoutProgress < 2) { // one retry; horizons also follow in a later pass
      int before = backlog.size();
      for (EntryChange change : backlog.isolated()) {
        if (!Thread.currentThread().isInterrupted()) {
          attempt(change, newness -> !status.isForeign(change.key()));
        }
      }
      passesWithoutProgress = backlog.size() < before ? 0 : passesWithoutProgress + 1;
    }
  }

  private boolean isInRegistry(String key, String newness) {
    byte[] present = registry.get(key);
    return present != null && EntryCodec.newness(present).compareTo(newness) >= 0;
  }

  /**
   * The holder of a transactional state writes its row first, and replicates it only after the next call. A strict store
   * makes no exception for that, because it would confirm the write of a previous holder.
   */
  private boolean mayPrecedeRegistry(EntryChange change) {
    return !refuses && RegistryKey.isState(change.key());
  }

  private boolean isOfKnownHolder(String stateKey, String newness) {
    String key = RegistryKey.childOf(stateKey);
    return Optional.ofNullable(registry.get(key))
        .flatMap(entry -> EntryCodec.maxNewnessOfWriter(key, entry))
        .filter(max -> max.compareTo(newness) >= 0)
        .isPresent();
  }

  private void attempt(EntryChange change, Predicate<String> isOurs) {
    try {
      String newer = backend.write(List.of(change)).get(change.key());
      if (newer == null || isOurs.test(newer)) {
        failed.remove(change.key());
        synchronized (status) { // see releaseOverdue
          status.written(change.key());
          backlog.written(List.of(change));
        }
      } else if (refuses && backlog.dropUnlessConfirming(change)) {
        // A stale replica of an archived child. A second cluster shows when a holder asks for a
        // confirmation.
        failed.remove(change.key());
        status.written(change.key());
      } else {
        failed(change, attempts -> {
          // A successor claims a row before it replicates it, and may lose the segment in between.
          if (!epochs.haveWritten(newer)
              && (!mayPrecedeRegistry(change) || attempts >= ATTEMPTS_FOR_UNKNOWN_HOLDER)) {
            status.foreign(change);
          }
        });
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (Exception | Error failure) {
      failed(change, attempts -> status.rejected(change, FailureText.of(failure)));
    }
  }

  private void failed(EntryChange change, IntConsumer report) {
    Failed last = failed.get(change.key());
    StoreBackoff retries =
        last == null ? new StoreBackoff(StoreBackoff.ISOLATED_WRITE) : last.retries();
    retries.failed();
    failed.put(change.key(), new Failed(change, retries));
    if (retries.isPersistent()) {
      report.accept(retries.failures());
      backlog.release(change.key());
    }
  }

  /** Counts a tick of the watchdog, and ends the waits that exceed the limit. Does not wait for a write in flight. */
  void releaseOverdue(int limit, String reason) {
    synchronized (status) { // or an entry that is written just now would stay reported
      for (EntryChange change : backlog.tick(limit)) {
        if (!TombstoneHorizon.isKey(change.key())) {
          status.rejected(change, reason);
        }
        backlog.release(change.key());
      }
    }
  }
}
