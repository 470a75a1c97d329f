package io.supervised.engine.node.recovery;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.node.EngineLog;
import io.supervised.engine.registry.EntryRestorer;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.replica.ImportTurns;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.spill.SpillMap;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Replicates the stored entries of a starting node, batch by batch. The time limit applies to each batch. Not thread-safe. */
final class StoreImport {

  private static final long RETRY_MILLIS = 100;

  /** A larger import writes in bulk, and waits for the imports of the other nodes. */
  private static final int MANY_ENTRIES = 2_000;

  /** A batch of which the data grid lacks fewer entries is not worth a turn. */
  private static final int MANY_ABSENT = 64;

  /** How many times its own duration a node waits for the imports of others. */
  private static final int WAIT_FACTOR = 3;

  private final String node;
  private final Duration timeout;
  private final ImportTurns turns;
  private final IntSupplier connectedNodes;
  private final long startNanos = System.nanoTime();
  private int stored;
  private boolean hasTurn;
  private boolean yields = true;

  StoreImport(String node, Duration timeout, ImportTurns turns, IntSupplier connectedNodes) {
    this.node = node;
    this.timeout = timeout;
    this.turns = turns;
    this.connectedNodes = connectedNodes;
  }

  /** Returns the states without which the cluster has continued. This node must have the turn. */
  Map<String, byte[]> fromDatabase(SpillMap entries, ReplicatedMap map)
      throws InterruptedException {
    stored = entries.size();
    EntryRestorer restorer = new EntryRestorer(map);
    EntryBatches.forEach(entries::forEachInFileOrder, batch -> {
      Comparison compared = compare(batch, map);
      if (isLarge()) {
        compared.different().keySet().removeAll(map.writeStoredBatch(compared.absent()));
      }
      restore(compared.different(), restorer);
    });
    return restorer.discarded();
  }

  /**
   * Returns the states without which the cluster has continued.
   *
   * @param replicated whether all nodes have the same entries, so that they take turns
   * @param imported receives each entry once the data grid has it, or a newer one; on any thread
   */
  Map<String, byte[]> fromDirectory(
      SpillMap entries, ReplicatedMap map, boolean replicated, BiConsumer<String, byte[]> imported)
      throws InterruptedException {
    stored = entries.size();
    Executor threads =
        task -> DaemonThreads.create(task, "supervised-" + node + "-import").start();
    DirectImport direct = new DirectImport(map, turns, threads, (key, entry) -> {
      if (entries.remove(key, entry)) { // saves the comparison
        imported.accept(key, entry);
      }
    });
    EntryRestorer restorer = new EntryRestorer(map);
    EntryBatches.forEach(entries::forEachInFileOrder, batch -> {
      Comparison compared = compare(batch, map);
      if (isLarge() && replicated && !hasTurn && compared.absent().size() >= MANY_ABSENT) {
        // a node that is still loading would need a state transfer, which is slower
        awaitWhile(() -> map.view().members().size() < connectedNodes.getAsInt());
        hasTurn = turns.acquireWhile(() ->
            batch.keySet().stream().filter(key -> map.getLocal(key) == null).count()
                >= MANY_ABSENT);
        compared = compare(batch, map);
      }
      if (hasTurn) {
        compared.different().keySet().removeAll(writeInBulk(compared.absent(), map, direct));
      }
      restore(compared.different(), restorer);
      batch.forEach(imported);
    });
    for (Map<String, byte[]> batch : direct.finish()) {
      repair(batch, map);
    }
    return restorer.discarded();
  }

  /** Returns the keys whose write is confirmed. */
  private Set<String> writeInBulk(
      Map<String, byte[]> entries, ReplicatedMap map, DirectImport direct)
      throws InterruptedException {
    Map<String, byte[]> ordinary = new HashMap<>(entries);
    ordinary.keySet().removeIf(RegistryKey::isInternal);
    DirectImport.Outcome outcome = direct.send(ordinary);
    if (outcome == DirectImport.Outcome.UNCONFIRMED) {
      repair(ordinary, map);
    }
    Map<String, byte[]> rest = new HashMap<>(entries);
    if (outcome != DirectImport.Outcome.NOT_SENT) {
      rest.keySet().removeIf(ordinary::containsKey);
    }
    Set<String> written = new HashSet<>(map.writeBatch(rest));
    if (outcome == DirectImport.Outcome.CONFIRMED) {
      written.addAll(ordinary.keySet());
    }
    return written;
  }

  /** Writes entries that only some members may have, even if this node is one of them. */
  private void repair(Map<String, byte[]> entries, ReplicatedMap map) throws InterruptedException {
    Map<String, byte[]> rest = new HashMap<>(entries);
    rest.keySet().removeAll(map.writeBatch(entries));
    restore(rest, EntryRestorer.repairing(map));
  }

  private boolean isLarge() {
    return stored > MANY_ENTRIES;
  }

  /** The entries of a batch that this node's replica lacks, and those together with the ones of which it has another version. */
  private record Comparison(Map<String, byte[]> absent, Map<String, byte[]> different) {}

  private Comparison compare(Map<String, byte[]> batch, ReplicatedMap map)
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
    long start = System.nanoTime();
    Map<String, byte[]> missing = restorer.restore(entries);
    while (!missing.isEmpty()) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw EngineLog.LOG.notRestored(node, missing.size(), timeout);
      }
      Thread.sleep(RETRY_MILLIS);
      missing = restorer.restore(missing);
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
  void awaitOthers(ReplicatedMap map) throws InterruptedException {
    if (isLarge() && System.nanoTime() - startNanos > timeout.toNanos() / WAIT_FACTOR) {
      awaitWhile(() -> turns.isAnyImporting() || map.isTransferring());
    }
  }

  /** Returns false if it has given up. */
  private boolean awaitWhile(BooleanSupplier busy) throws InterruptedException {
    long deadline = System.nanoTime() + WAIT_FACTOR * (System.nanoTime() - startNanos);
    while (busy.getAsBoolean() && System.nanoTime() - deadline < 0) {
      Thread.sleep(RETRY_MILLIS);
    }
    return System.nanoTime() - deadline < 0;
  }
}
