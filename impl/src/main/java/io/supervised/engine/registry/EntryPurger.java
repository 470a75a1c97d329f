package io.supervised.engine.registry;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.log.RegistryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Removes the entries that a {@link TombstoneHorizon} hides, many at a time. Only its entry leads to a state, so an
 * interrupted purge is repeated from its beginning: a repair of the replicas may have brought the state back meanwhile.
 */
record EntryPurger(ReplicatedMap map, Optional<ArchiveReader> archive, TombstoneHorizon horizon) {

  private static final int MAX_IN_FLIGHT = 256;
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final CompletionStage<List<String>> DONE =
      CompletableFuture.completedStage(List.of());

  /** Starts removing these names and their states. Completes normally, with the keys whose purge must be repeated. */
  CompletionStage<List<String>> remove(List<String> keys) throws InterruptedException {
    Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    List<CompletableFuture<List<String>>> rests = new ArrayList<>();
    for (int index = 0; index < keys.size(); index++) {
      String key = keys.get(index);
      if (!map.mayRemove(key) || !permits.tryAcquire(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        rests.add(CompletableFuture.completedFuture(keys.subList(index, keys.size())));
        break;
      }
      rests.add(repeatedAfterFailure(key, remove(key))
          .whenComplete((rest, never) -> permits.release())
          .toCompletableFuture());
    }
    return CompletableFuture.allOf(rests.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> rests.stream().flatMap(rest -> Waits.join(rest).stream()).toList());
  }

  private CompletionStage<List<String>> remove(String key) {
    try {
      String stateKey = RegistryKey.stateOf(key);
      byte[] state = map.get(stateKey); // first, so that it cannot belong to a later entry
      byte[] entry = map.get(key);
      if (entry == null || !isOld(key, entry)) {
        return DONE;
      } else if (state == null && archive.isPresent() && isTombstone(key, entry)) {
        // The holder of an archived child may have failed before it emptied the state.
        return archive
            .get()
            .readLater(List.of(stateKey))
            .thenCompose(rows -> removeEntryFirst(key, entry, rows.get(stateKey)));
      }
      return state != null && isEmptied(stateKey, state)
          ? removeStateFirst(key, entry, state)
          : removeEntryFirst(key, entry, state);
    } catch (RuntimeException unreachable) {
      return CompletableFuture.failedStage(unreachable);
    }
  }

  /** An emptied state goes first, because only its entry has the next holder repeat a purge that was cut short. */
  private CompletionStage<List<String>> removeStateFirst(String key, byte[] entry, byte[] state) {
    return map.remove(RegistryKey.stateOf(key), state)
        .thenCompose(removed -> removed
            ? map.remove(key, entry).thenCompose(either -> DONE)
            : CompletableFuture.completedStage(List.of(key)));
  }

  /** Any other state waits until the removal of the entry has shown that no owner has a newer one. */
  private CompletionStage<List<String>> removeEntryFirst(
      String key, byte[] entry, byte @Nullable [] state) {
    String stateKey = RegistryKey.stateOf(key);
    return map.remove(key, entry)
        .thenCompose(removed -> removed && state != null && isOld(stateKey, state)
            ? repeatedAfterFailure(
                stateKey, map.remove(stateKey, state).thenCompose(either -> DONE))
            : DONE);
  }

  private static CompletionStage<List<String>> repeatedAfterFailure(
      String key, CompletionStage<List<String>> removal) {
    return removal.exceptionally(problem -> {
      RegistryLog.LOG.debugf(problem, "entry of '%s' is removed later", key);
      return List.of(key);
    });
  }

  private boolean isOld(String key, byte[] frame) {
    return EntryCodec.read(key, frame).filter(horizon::isAfterWriteOf).isPresent();
  }

  private static boolean isTombstone(String key, byte[] entry) {
    return EntryCodec.read(key, entry).filter(ChildEntry::isPurgeable).isPresent();
  }

  private static boolean isEmptied(String key, byte[] state) {
    return EntryCodec.read(key, state)
        .filter(left -> DeletionMark.isEmptied(left.desired()))
        .isPresent();
  }
}
