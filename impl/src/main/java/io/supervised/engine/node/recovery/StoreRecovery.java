package io.supervised.engine.node.recovery;

import io.supervised.engine.node.EngineLog;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.RestartMarks;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.replica.ReplicaJournal;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.store.Store;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Restores the children in a store when a node starts, so that they survive a restart of the cluster. */
public record StoreRecovery(
    Store store,
    String node,
    Duration timeout,
    ToIntFunction<String> segmentOf,
    ToIntFunction<String> segmentOfKey,
    Optional<ReplicaJournal> replicas) {

  /**
   * The result of a restore.
   *
   * @param lastRound the last round in which an entry was written; 0 if there is none
   * @param discarded the states without which the cluster has continued, by {@link RegistryKey}
   * @param marks to be published once the node is a member; empty for a shared store
   */
  public record Restored(
      long lastRound, Map<String, byte[]> discarded, Optional<RestartMarks> marks) {}

  /**
   * Opens the store, imports its entries into the data grid, and starts persisting the grid's entries.
   *
   * @param data opens the data grid
   */
  public Restored restore(Supplier<ReplicatedMap> data) throws InterruptedException {
    long startNanos = System.nanoTime();
    store.open(node, segmentOfKey);
    Map<String, byte[]> storedEntries = store.load();
    Map<String, byte[]> replicaStates = new HashMap<>();
    long lastRound = store.lastArchivedRound();
    for (Map.Entry<String, byte[]> entry : storedEntries.entrySet()) {
      if (ReplicaJournal.isKey(entry.getKey())) {
        replicaStates.put(entry.getKey(), entry.getValue());
      }
      lastRound = Math.max(lastRound, EntryCodec.round(entry.getValue()));
    }
    replicaStates.keySet().forEach(storedEntries::remove);
    replicas.ifPresent(journal -> journal.restore(replicaStates, storedEntries));
    ReplicatedMap present = data.get();
    // this node may already be the primary owner of keys that the members write
    store.start(new LocalEntries(present, replicas, segmentOf), present::get);

    StoreImport stored = new StoreImport(present, node, timeout, startNanos);
    ExecutorService announcing = stored.announce(storedEntries.size());
    Restored restored;
    try {
      EntryBatches.forEach(storedEntries::forEach, stored::replicate);
      store.catchUp();
      Map<String, byte[]> discarded = new HashMap<>(stored.discarded());
      restored = new Restored(
          lastRound,
          discarded,
          store.isShared()
              ? Optional.empty()
              : Optional.of(mark(present, storedEntries, discarded)));
    } finally {
      announcing.shutdown();
    }
    if (!storedEntries.isEmpty()) {
      EngineLog.LOG.restored(
          node,
          storedEntries.size(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }
    storedEntries.clear();
    stored.awaitOthers();
    return restored;
  }

  private RestartMarks mark(
      ReplicatedMap present, Map<String, byte[]> storedEntries, Map<String, byte[]> discarded) {
    RestartMarks before = new RestartMarks(present, segmentOf);
    RestartMarks marks = new RestartMarks(present, segmentOf);
    storedEntries.forEach((key, entry) -> {
      if (before.isLost(key, entry)) {
        discarded.put(key, entry);
      }
      marks.include(key, entry);
    });
    return marks;
  }

  private record LocalEntries(
      ReplicatedMap map, Optional<ReplicaJournal> replicas, ToIntFunction<String> segmentOf)
      implements Store.Entries {

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      map.forEachLocal(action);
      replicas.ifPresent(journal -> journal.forEach(action));
    }

    @Override
    public byte @Nullable [] peek(String key) {
      return map.getLocal(key);
    }

    @Override
    public Optional<byte[]> purgedBy(String key, byte[] stored) {
      return TombstoneHorizon.hiding(key, stored, map, segmentOf);
    }

    /** Only a shared store takes one, and it has no replica journal. */
    @Override
    public Store.Entries snapshot() {
      List<Map<String, byte[]>> segments = map.localSnapshot();
      return action -> segments.forEach(segment -> segment.forEach(action));
    }
  }
}
