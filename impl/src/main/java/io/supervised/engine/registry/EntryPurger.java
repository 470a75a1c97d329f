package io.supervised.engine.registry;

import io.supervised.engine.registry.log.RegistryLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Removes the entries that a {@link TombstoneHorizon} hides, many at a time. */
record EntryPurger(ReplicatedMap map, TombstoneHorizon horizon) {

  private static final int MAX_IN_FLIGHT = 256;
  private static final long TIMEOUT_MILLIS = 1_000;

  /** Starts removing these names and their states. Returns the rest if the data grid is rebalancing or does not respond. */
  List<String> remove(List<String> keys) throws InterruptedException {
    Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    for (int index = 0; index < keys.size(); index++) {
      String key = keys.get(index);
      if (!map.mayRemove(key) || !permits.tryAcquire(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        return keys.subList(index, keys.size());
      }
      var unused = remove(key).whenComplete((done, problem) -> {
        permits.release();
        if (problem != null) {
          RegistryLog.LOG.debugf(problem, "entry of '%s' not removed", key);
        }
      });
    }
    return List.of();
  }

  private CompletionStage<Boolean> remove(String key) {
    try {
      // read here, because the continuation runs on a thread that must not block
      byte[] state = map.get(RegistryKey.stateOf(key));
      return removeIf(key, map.get(key))
          .thenCompose(removed -> removed
              ? removeIf(RegistryKey.stateOf(key), state)
              : CompletableFuture.completedStage(false));
    } catch (RuntimeException unreachable) {
      return CompletableFuture.failedStage(unreachable);
    }
  }

  private CompletionStage<Boolean> removeIf(String key, byte @Nullable [] frame) {
    return frame == null
            || EntryCodec.read(key, frame).filter(horizon::isAfterWriteOf).isEmpty()
        ? CompletableFuture.completedStage(false)
        : map.remove(key, frame);
  }
}
