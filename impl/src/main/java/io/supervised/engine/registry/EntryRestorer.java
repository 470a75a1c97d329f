package io.supervised.engine.registry;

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
  private final boolean repairing;
  private final Map<String, byte[]> discarded = new ConcurrentHashMap<>();

  public EntryRestorer(ReplicatedMap map) {
    this(map, false);
  }

  private EntryRestorer(ReplicatedMap map, boolean repairing) {
    this.map = map;
    this.repairing = repairing;
  }

  /** A restoration that also rewrites the entries that it finds, because only some of their owners may have them. */
  public static EntryRestorer repairing(ReplicatedMap map) {
    return new EntryRestorer(map, true);
  }

  /**
   * Restores entries, and returns once all members of the data grid have them. Each {@link TombstoneHorizon} is written last, because it
   * hides the entries that were not written after it.
   *
   * @return the entries whose write is not confirmed
   */
  public Map<String, byte[]> restore(Map<String, byte[]> entries) throws InterruptedException {
    Map<String, byte[]> horizons = new HashMap<>(entries);
    horizons.keySet().removeIf(key -> !TombstoneHorizon.isKey(key));
    Map<String, byte[]> others = new HashMap<>(entries);
    others.keySet().removeAll(horizons.keySet());
    Map<String, byte[]> failed = restoreConcurrently(others);
    failed.putAll(failed.isEmpty() ? restoreConcurrently(horizons) : horizons);
    return failed;
  }

  private Map<String, byte[]> restoreConcurrently(Map<String, byte[]> entries)
      throws InterruptedException {
    Map<String, byte[]> failed = new ConcurrentHashMap<>();
    Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    for (Map.Entry<String, byte[]> each : entries.entrySet()) {
      permits.acquire();
      var unused = restore(each.getKey(), each.getValue()).whenComplete((done, problem) -> {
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

  private CompletionStage<Void> restore(String key, byte[] entry) {
    try {
      return restore(key, repairing ? null : map.get(key), entry);
    } catch (RuntimeException unreachable) {
      return CompletableFuture.failedStage(unreachable);
    }
  }

  private CompletionStage<Void> restore(String key, byte @Nullable [] present, byte[] entry) {
    if (present != null && !EntryCodec.isNewer(entry, present)) {
      if (repairing) {
        return replace(key, present, present);
      }
      if (RegistryKey.isState(key)
          && EntryCodec.discardedBy(present, key, entry).isPresent()) {
        discarded.put(key, entry);
      }
      return CompletableFuture.completedStage(null);
    }
    return replace(key, present, entry);
  }

  private CompletionStage<Void> replace(String key, byte @Nullable [] present, byte[] entry) {
    return map.replace(key, present, entry)
        .thenCompose(other -> other
            .map(newer -> restore(key, newer, entry))
            .orElseGet(() -> CompletableFuture.completedStage(null)));
  }

  /** The states that were discarded because the cluster has newer ones that were started without them. */
  public Map<String, byte[]> discarded() {
    return discarded;
  }
}
