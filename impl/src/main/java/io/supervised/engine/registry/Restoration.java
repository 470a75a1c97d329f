package io.supervised.engine.registry;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Restores the entries of previous runs of the cluster, except where the running cluster has newer ones. Thread-safe. */
public final class Restoration {

  private static final int MOST_UNDER_WAY = 256;

  private final ReplicatedMap map;
  private final boolean repairing;
  private final Map<String, byte[]> discarded = new ConcurrentHashMap<>();

  public Restoration(ReplicatedMap map) {
    this(map, false);
  }

  private Restoration(ReplicatedMap map, boolean repairing) {
    this.map = map;
    this.repairing = repairing;
  }

  /** A restoration that also rewrites the entries that it finds, because only some of their owners may have them. */
  public static Restoration repairing(ReplicatedMap map) {
    return new Restoration(map, true);
  }

  /**
   * Restores entries, and returns once all members of the data grid have them. Each {@link TombstoneHorizon} is written last, because it
   * hides the entries that were not written after it.
   *
   * @return the entries whose write is not confirmed
   */
  public Map<String, byte[]> bring(Map<String, byte[]> entries) throws InterruptedException {
    Map<String, byte[]> horizons = new HashMap<>(entries);
    horizons.keySet().removeIf(key -> !TombstoneHorizon.isKey(key));
    Map<String, byte[]> others = new HashMap<>(entries);
    others.keySet().removeAll(horizons.keySet());
    Map<String, byte[]> failed = bringAtOnce(others);
    failed.putAll(failed.isEmpty() ? bringAtOnce(horizons) : horizons);
    return failed;
  }

  private Map<String, byte[]> bringAtOnce(Map<String, byte[]> entries) throws InterruptedException {
    Map<String, byte[]> failed = new ConcurrentHashMap<>();
    Semaphore room = new Semaphore(MOST_UNDER_WAY);
    for (Map.Entry<String, byte[]> each : entries.entrySet()) {
      room.acquire();
      var unused = bring(each.getKey(), each.getValue()).whenComplete((done, problem) -> {
        if (problem != null) {
          failed.put(each.getKey(), each.getValue());
          RegistryLog.LOG.debugf(problem, "entry of '%s' not restored", each.getKey());
        }
        room.release();
      });
    }
    room.acquire(MOST_UNDER_WAY);
    return failed;
  }

  private CompletionStage<Void> bring(String key, byte[] entry) {
    try {
      return bring(key, repairing ? null : map.get(key), entry);
    } catch (RuntimeException unreachable) {
      return CompletableFuture.failedStage(unreachable);
    }
  }

  private CompletionStage<Void> bring(String key, byte @Nullable [] present, byte[] entry) {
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
            .map(newer -> bring(key, newer, entry))
            .orElseGet(() -> CompletableFuture.completedStage(null)));
  }

  /** The states that were discarded because the cluster has newer ones that were started without them. */
  public Map<String, byte[]> discarded() {
    return discarded;
  }
}
