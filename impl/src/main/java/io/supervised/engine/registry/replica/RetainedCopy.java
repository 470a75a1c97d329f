package io.supervised.engine.registry.replica;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.spill.EntryDigest;
import io.supervised.engine.registry.spill.SpillMap;
import io.supervised.engine.registry.store.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The retained entries of one segment. Snapshots are kept as layers, because merging them would read every evicted entry. Thread-safe. */
final class RetainedCopy {

  private static final int MAX_LAYERS = 4;

  private final Deque<SpillMap> layers = new ArrayDeque<>();
  private final Map<String, byte[]> merged;

  RetainedCopy(Optional<Store> store) {
    this.merged = store
        .<Map<String, byte[]>>map(present -> new SpillMap(present.eviction().file(), 0))
        .orElseGet(HashMap::new);
  }

  synchronized void add(String key, byte[] entry) {
    if (EntryCodec.isNewer(entry, merged.get(key))) {
      merged.put(key, entry);
    }
  }

  synchronized void addAll(Map<String, byte[]> entries) {
    if (entries instanceof SpillMap snapshot) {
      layers.add(snapshot);
      if (layers.size() > MAX_LAYERS) {
        layers.remove().forEachNotIn(layers.element(), this::add);
      }
    } else {
      entries.forEach(this::add);
    }
  }

  /** Returns the entries that a snapshot lacks, or has in an older version. */
  synchronized Map<String, byte[]> newerThan(Map<String, byte[]> served) {
    Map<String, byte[]> newer = new HashMap<>();
    BiConsumer<String, byte[]> collect = (key, entry) -> {
      if (EntryCodec.isNewer(entry, newer.containsKey(key) ? newer.get(key) : served.get(key))) {
        newer.put(key, entry);
      }
    };
    long digest = EntryDigest.of(served);
    if (EntryDigest.of(merged) != digest) {
      merged.forEach(collect);
    }
    SpillMap covered = served instanceof SpillMap snapshot ? snapshot : null;
    for (SpillMap layer : layers) {
      if (covered == null) {
        layer.forEach(collect);
      } else if (EntryDigest.of(layer) != digest) {
        layer.forEachNotIn(covered, collect);
      }
      covered = layer;
    }
    return newer;
  }

  /** The digest of a snapshot together with these entries. */
  synchronized long digestWith(Map<String, byte[]> served) {
    // a previous owner serves nothing, and its last layer has nearly everything
    Map<String, byte[]> base = served.isEmpty() && !layers.isEmpty() ? layers.getLast() : served;
    return EntryDigest.of(base)
        + newerThan(base).entrySet().stream()
            .mapToLong(newer -> EntryDigest.of(newer.getKey(), newer.getValue())
                - EntryDigest.of(newer.getKey(), base.get(newer.getKey())))
            .sum();
  }
}
