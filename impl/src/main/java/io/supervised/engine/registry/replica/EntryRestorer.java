package io.supervised.engine.registry.replica;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.log.RegistryLog;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Restores the entries of previous runs of the cluster, except where the running cluster has newer ones. Thread-safe. */
public final class EntryRestorer {

  private static final int MAX_IN_FLIGHT = 256;

  private final ReplicatedMap map;
  private final Map<String, byte[]> discarded = new ConcurrentHashMap<>();

  public EntryRestorer(ReplicatedMap map) {
    this.map = map;
  }

  /**
   * Restores entries, and returns once all members of the data grid have them. Each {@link TombstoneHorizon} is written last, because it
   * hides the entries that were not written after it.
   *
   * @return the entries whose write is not confirmed
   */
  public Map<String, byte[]> restore(Map<String, byte[]> entries) throws InterruptedException {
    return restore(entries, false);
  }

  /** As {@link #restore}, but also rewrites the entries that it finds, because only some of their owners may have them. */
  public Map<String, byte[]> repair(Map<String, byte[]> entries) throws InterruptedException {
    return restore(entries, true);
  }

  private Map<String, byte[]> restore(Map<String, byte[]> entries, boolean repairing)
      throws InterruptedException {
    Map<String, byte[]> horizons = new HashMap<>(entries);
    horizons.keySet().removeIf(key -> !TombstoneHorizon.isKey(key));
    Map<String, byte[]> others = new HashMap<>(entries);
    others.keySet().removeAll(horizons.keySet());
    Map<String, byte[]> failed = restoreConcurrently(others, repairing);
    failed.putAll(failed.isEmpty() ? restoreConcurrently(horizons, repairing) : horizons);
    return failed;
  }

  private Map<String, byte[]> restoreConcurrently(Map<String, byte[]> entries, boolean repairing)
      throws InterruptedException {
    Map<String, byte[]> failed = new ConcurrentHashMap<>();
    Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    for (Map.Entry<String, byte[]> each : entries.entrySet()) {
      permits.acquire();
      var _ = restore(each.getKey(), each.getValue(), repairing).whenComplete((done, problem) -> {
        if (problem != null) {
          failed.put(each.getKey(), each.getValue());
          RegistryLog.LOG.debugf(problem, "entry of '%s' not restored", each.getKey());
        }
        permits.release();
      });
    }
    permits.acquire(MAX_IN_FLIGHT);
    return failed;
  }

  private CompletionStage<Void> restore(String key, byte[] entry, boolean repairing) {
    try {
      return restore(key, repairing ? null : map.get(key), entry, repairing);
    } catch (RuntimeException unreachable) {
      return CompletableFuture.failedStage(unreachable);
    }
  }

  private CompletionStage<Void> restore(
      String key, byte @Nullable [] present, byte[] entry, boolean repairing) {
    byte[] newest = entry;
    if (present != null && !EntryCodec.isNewer(entry, present)) {
      if (RegistryKey.isState(key)
          && EntryCodec.discardedBy(present, key, entry).isPresent()) {
        discarded.put(key, entry);
      }
      if (!repairing) {
        return CompletableFuture.completedStage(null);
      }
      newest = present;
    }
    return map.replace(key, present, newest)
        .thenCompose(other -> other
            .map(found -> restore(key, found, entry, repairing))
            .orElseGet(() -> CompletableFuture.completedStage(null)));
  }

  /** The states that were discarded because the cluster has newer ones that were started without them. */
  public Map<String, byte[]> discarded() {
    return discarded;
  }
}
