package io.supervised.engine.cluster;

import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.registry.EntryCodec;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.infinispan.AdvancedCache;
import org.infinispan.functional.EntryView.ReadWriteEntryView;
import org.infinispan.functional.FunctionalMap;
import org.infinispan.functional.FunctionalMap.ReadWriteMap;
import org.infinispan.functional.Param.LockingMode;
import org.infinispan.util.function.SerializableBiFunction;

/**
 * Writes a batch of entries with one message to each member, which keeps the newer version of each. No entry waits for the lock of a
 * concurrent write. Thread-safe.
 */
final class BatchedWrites {

  private static final String DONE = "";
  private static final int MAX_ENTRY_BYTES = 4_096;

  private final ReadWriteMap<String, byte[]> map;

  BatchedWrites(AdvancedCache<String, byte[]> cache) {
    this.map = FunctionalMap.create(cache).toReadWriteMap().withParams(LockingMode.TRY_LOCK);
  }

  /** Blocks until the members have the entries, and returns the keys whose write is confirmed. */
  Set<String> write(Map<String, byte[]> entries) {
    Map<String, byte[]> small = new HashMap<>(entries);
    small.values().removeIf(entry -> entry.length >= MAX_ENTRY_BYTES);
    if (small.isEmpty()) {
      return Set.of();
    }
    Set<String> written = new HashSet<>(small.keySet());
    try {
      map.evalMany(small, keepingTheNewer()).forEach(written::remove);
      return Collections.unmodifiableSet(written);
    } catch (RuntimeException failed) { // also for the missing result of a silent failure
      ClusterLog.LOG.debugf(failed, "%d entries are not written together", small.size());
      return Set.of();
    }
  }

  /**
   * The function that each member runs; it returns the key if the member has a newer entry. It is serialized by the names of this class and
   * of the lambda that the compiler generates for this method. These must not change, or members of another version would refuse it.
   */
  static SerializableBiFunction<byte[], ReadWriteEntryView<String, byte[]>, String>
      keepingTheNewer() {
    return (next, entry) -> {
      byte[] present = entry.find().orElse(null);
      if (present != null && EntryCodec.isNewer(present, next)) {
        return entry.key();
      }
      entry.set(next);
      return DONE;
    };
  }
}
