package io.supervised.engine.node.recovery;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.replica.EntryRestorer;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ImportTurns;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillMap;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Replicates the stored entries of a starting node, batch by batch. The time limit applies to each batch. Not thread-safe. */
final class StoreImport {

  /** A larger import writes in bulk, and waits for the imports of the other nodes. */
  private static final int MANY_ENTRIES = 2_000;

  /** A batch of which the data grid lacks fewer entries is not worth a turn. */
  private static final int MANY_ABSENT = 64;

  /** How many times its own duration a node waits for the imports of others. */
  private static final int WAIT_FACTOR = 3;

  /** A node with a fast disk must still allow for the start of the others. */
  private static final long MIN_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String node;
  private final Duration timeout;
  private final ImportTurns turns;
  private final IntSupplier connectedNodes;
  private final long startNanos = System.nanoTime();
  private int stored;
  private boolean hasTurn;
  private boolean yields = true;
  private boolean awaitsLoading = true;

  StoreImport(String node, Duration timeout, ImportTurns turns, IntSupplier connectedNodes) {
    this.node = node;
    this.timeout = timeout;
    this.turns = turns;
    this.connectedNodes = connectedNodes;
  }

  /** Returns the states without which the cluster has continued. This node must have the turn. */
  Map<String, byte[]> fromDatabase(LoadedEntries entries, ImportTarget map)
      throws InterruptedException {
    stored = entries.size();
    EntryRestorer restorer = new EntryRestorer(map);
    EntryBatches.forEach(entries::forEachInFileOrder, batch -> {
      Comparison compared = compare(batch, map);
      if (isLarge() && map.writesBatches()) {
        complete(compared.absent(), map.writeStoredBatch(compared.absent()), restorer);
        compared.different().keySet().removeAll(compared.absent().keySet());
      }
      restore(compared.different(), restorer);
    });
    return restorer.discarded();
  }

  /**
   * Returns the states without which the cluster has continued.
   *
   * @param replicated whether all nodes hold all entries; otherwise, each node has some that no other one sends
   * @param imported receives each entry once the data grid has it, or a newer one, except for those that all members have stored; on any thread
   */
  Map<String, byte[]> fromDirectory(
      LoadedEntries entries,
      ImportTarget map,
      boolean replicated,
      BiConsumer<String, byte[]> imported)
      throws InterruptedException {
    stored = entries.size();
    Executor threads =
        task -> DaemonThreads.create(task, "supervised-" + node + "-import").start();
    DirectImport direct = new DirectImport(map, turns, threads, (key, entry) -> {
      if (entries.remove(key, entry)) { // saves the comparison
        imported.accept(key, entry);
      }
    });
    List<SpillMap> unconfirmed = isLarge() && replicated ? adoptCommon(entries, map) : List.of();
    turns.comparison().end();
    EntryRestorer restorer = new EntryRestorer(map);
    for (SpillMap segment : unconfirmed) {
      EntryBatches.forEach(segment::forEachInFileOrder, batch -> repair(batch, map, restorer));
    }
    EntryBatches.forEach(entries::forEachInFileOrder, batch -> {
      Comparison compared = compare(batch, map);
      if (isLarge() && !hasTurn && compared.absent().size() >= MANY_ABSENT) {
        awaitLoadingNodes(map);
        hasTurn = turns.acquireWhile(() ->
            batch.keySet().stream().filter(key -> map.getLocal(key) == null).count()
                >= MANY_ABSENT);
        compared = compare(batch, map);
      }
      if (hasTurn) {
        compared
            .different()
            .keySet()
            .removeAll(writeInBulk(compared.absent(), map, direct, restorer));
      }
      restore(compared.different(), restorer);
      batch.forEach(imported);
    });
    BooleanSupplier patient = isLarge() && !replicated ? patience() : () -> false;
    for (Map<String, byte[]> batch : direct.finish(patient)) {
      repair(batch, map, restorer);
    }
    return restorer.discarded();
  }

  /**
   * Moves the entries that all members have stored alike into this node's replica, so that they are neither read again nor sent. As with a
   * {@link DirectImport}, the view must be the same before and afterwards.
   *
   * @return the moved entries if it is not certain that all members have done the same; otherwise none
   */
  private List<SpillMap> adoptCommon(LoadedEntries entries, ImportTarget map)
      throws InterruptedException {
    long[] digests = entries.digests();
    if (turns.comparison().compare(digests, map.view(), patience()).isEmpty()) {
      return List.of(); // a node that joins a running cluster waits for no other
    }
    awaitLoadingNodes(map);
    GridView view = map.view();
    Optional<BitSet> different = turns.comparison().compare(digests, view, patience());
    long used = Arrays.stream(digests).filter(digest -> digest != 0).count();
    if (different.isEmpty() || different.get().cardinality() > used / 2) {
      return List.of();
    }
    entries.exclude(different.get());
    if (!DirectImport.isStable(map, view)) {
      return List.of();
    }
    List<SpillMap> adopted = map.adoptLocal(entries);
    if (DirectImport.isStable(map, view) && turns.comparison().confirm(view, patience())) {
      return List.of();
    }
    EngineLog.LOG.importRepeated(node, adopted.stream().mapToInt(SpillMap::size).sum());
    return adopted;
  }

  /** A node that is still loading would need a state transfer, which is slower. */
  private void awaitLoadingNodes(ImportTarget map) throws InterruptedException {
    awaitsLoading = awaitsLoading
        && awaitWhile(
            () -> map.view().members().size() < connectedNodes.getAsInt() || map.isTransferring());
  }

  /** Returns the keys of the entries that all owners have now. */
  private Set<String> writeInBulk(
      Map<String, byte[]> entries, ImportTarget map, DirectImport direct, EntryRestorer restorer)
      throws InterruptedException {
    Map<String, byte[]> ordinary = new HashMap<>(entries);
    ordinary.keySet().removeIf(RegistryKey::isInternal);
    DirectImport.Outcome outcome = direct.send(ordinary);
    if (outcome == DirectImport.Outcome.UNCONFIRMED) {
      EngineLog.LOG.importRepeated(node, ordinary.size());
      repair(ordinary, map, restorer);
    }
    Set<String> sent = outcome == DirectImport.Outcome.NOT_SENT ? Set.of() : ordinary.keySet();
    if (!map.writesBatches()) {
      return sent;
    }
    repair(without(entries, sent), map, restorer);
    return entries.keySet();
  }

  /** Writes entries that only some members may have, even if this node is one of them. */
  private void repair(Map<String, byte[]> entries, ImportTarget map, EntryRestorer restorer)
      throws InterruptedException {
    complete(entries, map.writeBatch(entries), restorer);
  }

  /** The entries that a batch has not confirmed may have reached this node, but not the others. */
  private void complete(Map<String, byte[]> batch, Set<String> confirmed, EntryRestorer restorer)
      throws InterruptedException {
    retry(restorer.repair(without(batch, confirmed)), restorer);
  }

  private static Map<String, byte[]> without(Map<String, byte[]> entries, Set<String> keys) {
    Map<String, byte[]> rest = new HashMap<>(entries);
    rest.keySet().removeIf(keys::contains);
    return rest;
  }

  private boolean isLarge() {
    return stored > MANY_ENTRIES;
  }

  /** The entries of a batch that this node's replica lacks, and those together with the ones of which it has another version. */
  private record Comparison(Map<String, byte[]> absent, Map<String, byte[]> different) {}

  private Comparison compare(Map<String, byte[]> batch, ImportTarget map)
      throws InterruptedException {
    // a node that receives state holds the key of every concurrent write in its heap
    yields = yields && (!isLarge() || awaitWhile(map::isTransferring));
    Comparison compared = new Comparison(new HashMap<>(), new HashMap<>());
    batch.forEach((key, entry) -> {
      byte[] present = map.getLocal(key);
      if (present == null) {
        compared.absent().put(key, entry);
      }
      if (!Arrays.equals(present, entry)) {
        compared.different().put(key, entry);
      }
    });
    return compared;
  }

  /** Writes entries one by one, except where the data grid has newer ones. */
  void restore(Map<String, byte[]> entries, EntryRestorer restorer) throws InterruptedException {
    retry(restorer.restore(entries), restorer);
  }

  private void retry(Map<String, byte[]> failed, EntryRestorer restorer)
      throws InterruptedException {
    long start = System.nanoTime();
    Map<String, byte[]> missing = failed;
    while (!missing.isEmpty()) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw EngineLog.LOG.notRestored(node, missing.size(), timeout);
      }
      Thread.sleep(Backoff.FAILURE.millis());
      missing = restorer.repair(missing);
    }
  }

  /** Logs the import, and frees its entries. */
  void finish(Map<String, byte[]> entries) {
    if (stored > 0) {
      EngineLog.LOG.restored(
          node, stored, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }
    entries.clear();
  }

  /** Long imports end at different times. The first node must neither bootstrap without the others, nor give up on them. */
  void awaitOthers(ImportTarget map) throws InterruptedException {
    if (isLarge() && System.nanoTime() - startNanos > timeout.toNanos() / WAIT_FACTOR) {
      awaitWhile(() -> turns.isAnyImporting() || map.isTransferring());
    }
  }

  /** Returns false if it has given up. */
  private boolean awaitWhile(BooleanSupplier busy) throws InterruptedException {
    BooleanSupplier patient = patience();
    while (busy.getAsBoolean() && patient.getAsBoolean()) {
      Thread.sleep(Backoff.FAILURE.millis());
    }
    return patient.getAsBoolean();
  }

  /** Whether a wait for other nodes that begins now may continue. */
  private BooleanSupplier patience() {
    long deadline = System.nanoTime()
        + Math.max(MIN_WAIT_NANOS, WAIT_FACTOR * (System.nanoTime() - startNanos));
    return () -> System.nanoTime() - deadline < 0;
  }
}
