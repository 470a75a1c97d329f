package io.supervised.engine.node.recovery;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.replica.EntryRestorer;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ImportTurns;
import io.supervised.engine.registry.replica.ReplicaJournal;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.TableUsers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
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
    ImportTurns turns,
    IntSupplier connectedNodes,
    Optional<ReplicaJournal> replicas) {

  /**
   * The result of a restore.
   *
   * @param lastRound the last round in which an entry was written; 0 if there is none
   * @param discarded the states without which the cluster has continued, by {@link RegistryKey}
   * @param marks to be published once the node is a member; empty for a shared store
   * @param directories to be notified once the node is a member; present for a linked store
   */
  public record Restored(
      long lastRound,
      Map<String, byte[]> discarded,
      Optional<RestartMarks> marks,
      Optional<LinkedDirectories> directories) {}

  /** Decides whether the node may use its store, before the store is changed or an entry is imported. */
  public interface Admission {

    /** Throws to refuse the node. */
    void check(EntryLookup stored) throws InterruptedException;
  }

  /**
   * Opens the store, imports its entries into the data grid, and starts persisting the grid's entries.
   *
   * @param data opens the data grid
   */
  public Restored restore(Admission admission, Supplier<ImportTarget> data)
      throws InterruptedException {
    StoreImport stored = new StoreImport(node, timeout, turns, connectedNodes);
    Optional<TableUsers> table = store.users();
    if (table.isPresent()) {
      admission.check(table.get()::entry);
    }
    store.open(node, segmentOfKey);
    if (!store.isShared()) {
      return fromDirectory(stored, admission, data);
    }
    Restored restored = fromDatabase(stored, data);
    turns.end(true, restored.lastRound());
    return restored;
  }

  /** One node reads the table for all. A node that joins later reads nothing. */
  private Restored fromDatabase(StoreImport stored, Supplier<ImportTarget> data)
      throws InterruptedException {
    ImportTarget present = start(data);
    if (!turns.acquireWhile(
        () -> store.hasArchivedEntries() || turns.completeUntil().isEmpty())) {
      store.follow();
      return new Restored(
          turns.completeUntil().orElseThrow(), Map.of(), Optional.empty(), Optional.empty());
    }
    AtomicLong lastRound = new AtomicLong(store.lastArchivedRound());
    LoadedEntries entries =
        store.load((key, entry) -> lastRound.accumulateAndGet(EntryCodec.round(entry), Math::max));
    Map<String, byte[]> discarded = stored.fromDatabase(entries, present);
    store.catchUp();
    stored.finish(entries);
    return new Restored(lastRound.get(), discarded, Optional.empty(), Optional.empty());
  }

  private Restored fromDirectory(
      StoreImport stored, Admission admission, Supplier<ImportTarget> data)
      throws InterruptedException {
    AtomicLong lastRound = new AtomicLong();
    Set<String> replicaKeys = new HashSet<>();
    RestartMarks.Latest latest = new RestartMarks.Latest(segmentOf);
    BiConsumer<String, byte[]> observer = (key, entry) -> {
      latest.include(key, entry);
      lastRound.accumulateAndGet(EntryCodec.round(entry), Math::max);
      if (ReplicaJournal.isKey(key)) {
        replicaKeys.add(key);
      }
    };
    LoadedEntries entries = store.load(observer);
    Optional<LinkedDirectories> linked =
        store.linkedDirectory().map(own -> new LinkedDirectories(own, timeout));
    linked.ifPresent(others -> others.read(entries, observer));
    admission.check(entries::get);
    Map<String, byte[]> replicaStates = new HashMap<>();
    replicaKeys.forEach(key -> replicaStates.put(key, entries.remove(key)));
    replicas.ifPresent(journal -> journal.restore(replicaStates, entries));
    ImportTarget present = start(data);
    if (linked.isPresent()) {
      linked.get().link(present);
    } else {
      LinkedDirectories.unlink(entries, present);
    }

    byte[] storedMarks = entries.get(RestartMarks.KEY);
    if (storedMarks != null) {
      stored.restore(Map.of(RestartMarks.KEY, storedMarks), new EntryRestorer(present));
    }
    RestartMarks before = new RestartMarks(present, segmentOf);
    RestartMarks marks = new RestartMarks(present, segmentOf);
    marks.include(latest);
    Map<String, byte[]> discarded = new HashMap<>();
    discarded.putAll(stored.fromDirectory(entries, present, replicas.isEmpty(), (key, entry) -> {
      synchronized (marks) {
        if (before.isLost(key, entry)) {
          discarded.put(key, entry);
        }
        marks.include(key, entry);
      }
    }));
    store.catchUp();
    turns.end(false, lastRound.get());
    stored.finish(entries);
    stored.awaitOthers(present);
    return new Restored(lastRound.get(), discarded, Optional.of(marks), linked);
  }

  private ImportTarget start(Supplier<ImportTarget> data) {
    ImportTarget present = data.get();
    // this node may already be the primary owner of keys that the members write
    store.start(new GridEntries(present, replicas, segmentOf), present::get);
    turns.begin(() -> present.view().members());
    return present;
  }

  private record GridEntries(
      ImportTarget map, Optional<ReplicaJournal> replicas, ToIntFunction<String> segmentOf)
      implements LocalEntries {

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      map.forEachLocal(action);
      replicas.ifPresent(journal -> journal.forEach(action));
    }

    @Override
    public void forEachNotIn(LoadedEntries loaded, BiConsumer<String, byte[]> action) {
      List<Map<String, byte[]>> segments = map.localSnapshot();
      for (int segment = 0; segment < segments.size(); segment++) {
        loaded.forEachAddedTo(segment, segments.get(segment), action);
      }
      replicas.ifPresent(journal -> journal.forEach(action));
    }

    @Override
    public byte @Nullable [] peek(String key) {
      return map.getLocal(key);
    }

    @Override
    public Optional<byte[]> purgedBy(String key, byte[] stored) {
      return RegistryKey.isState(key)
          ? Optional.empty()
          : horizonHiding(key, stored).filter(horizon -> isPurgedFromGrid(key));
    }

    /** A hidden tombstone counts as purged, because a purge deletes its row first, and will not do that again. */
    private boolean isPurgedFromGrid(String key) {
      byte[] own = peek(key);
      return own == null
          ? !map.mayContain(key)
          : EntryCodec.read(key, own).filter(ChildEntry::isPurgeable).isPresent()
              && horizonHiding(key, own).isPresent();
    }

    private Optional<byte[]> horizonHiding(String key, byte[] entry) {
      return TombstoneHorizon.hiding(
          key, entry, horizon -> Optional.ofNullable(peek(horizon)), segmentOf);
    }

    /** Only a shared store takes one, and it has no replica journal. */
    @Override
    public LocalEntries snapshot() {
      return LocalEntries.of(map.localSnapshot());
    }
  }
}
