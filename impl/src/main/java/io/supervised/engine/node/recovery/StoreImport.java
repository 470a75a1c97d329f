package io.supervised.engine.node.recovery;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.node.EngineLog;
import io.supervised.engine.registry.EntryRestorer;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.SharedSignal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Replicates the stored entries of a starting node, batch by batch. The time limit applies to each batch. Not thread-safe. */
final class StoreImport {

  private static final long RETRY_MILLIS = 100;

  /** A larger import coordinates with those of other nodes. */
  private static final int MANY_ENTRIES = 10_000;

  /** How many times its own duration a node waits for the imports of others. */
  private static final int WAIT_FACTOR = 3;

  private final ReplicatedMap map;
  private final String node;
  private final Duration timeout;
  private final long startNanos;
  private final EntryRestorer restorer;
  private final SharedSignal importing;
  private long entries;
  private boolean yields = true;

  StoreImport(ReplicatedMap map, String node, Duration timeout, long startNanos) {
    this.map = map;
    this.node = node;
    this.timeout = timeout;
    this.startNanos = startNanos;
    this.restorer = new EntryRestorer(map);
    this.importing = new SharedSignal(map, "importing", System::nanoTime);
  }

  void replicate(Map<String, byte[]> batch) throws InterruptedException {
    entries += batch.size();
    Map<String, byte[]> missing = new HashMap<>(batch);
    if (entries > MANY_ENTRIES) {
      // a node that receives state holds the key of every concurrent write in its heap
      yields = yields && awaitWhile(map::isTransferring);
      missing.keySet().removeAll(writeAbsentAsBatch(batch));
    }
    long start = System.nanoTime();
    missing = restorer.restore(missing);
    while (!missing.isEmpty()) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw EngineLog.LOG.notRestored(node, missing.size(), timeout);
      }
      Thread.sleep(RETRY_MILLIS);
      missing = restorer.restore(missing);
    }
  }

  /** Only while this node is alone: the multi-key writes of two importing nodes would wait for each other's locks. */
  private Set<String> writeAbsentAsBatch(Map<String, byte[]> batch) {
    if (map.view().members().size() != 1) {
      return Set.of();
    }
    Map<String, byte[]> absent = new HashMap<>(batch);
    absent.keySet().removeIf(key -> map.getLocal(key) != null);
    return map.writeBatch(absent);
  }

  Map<String, byte[]> discarded() {
    return restorer.discarded();
  }

  /** Signals to the other nodes that this one is importing, until the returned executor is shut down. */
  ExecutorService announce(int size) {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
        DaemonThreads.factory("supervised-" + node + "-import"));
    if (size > MANY_ENTRIES) {
      var unused =
          timer.scheduleWithFixedDelay(() -> signal(true), 0, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
    return timer;
  }

  /** Returns whether any node has announced an import recently. */
  private synchronized boolean signal(boolean raise) {
    try {
      if (raise) {
        importing.raise(node);
      }
      return importing.poll().isPresent();
    } catch (RuntimeException gridBusy) {
      return true;
    }
  }

  /** Long imports end at different times. The first node must neither bootstrap without the others, nor give up on them. */
  void awaitOthers() throws InterruptedException {
    if (entries > MANY_ENTRIES
        && System.nanoTime() - startNanos > timeout.toNanos() / WAIT_FACTOR) {
      awaitWhile(() -> signal(false) || map.isTransferring());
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
