package io.supervised.engine.cluster;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.replica.EntryRestorer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.infinispan.distribution.ch.ConsistentHash;

/** Writes entries that only this node may have to their other owners, except where those have newer ones. Thread-safe. */
final class CopySharer {

  private final ReplicatedMap map;
  private final BooleanSupplier running;
  private final Executor blockingExecutor;

  private final List<Map<String, byte[]>> waiting = new ArrayList<>();
  private int unfinished;

  /** {@code running} says whether the cache still accepts writes. */
  CopySharer(ReplicatedMap map, BooleanSupplier running, Executor blockingExecutor) {
    this.map = map;
    this.running = running;
    this.blockingExecutor = blockingExecutor;
  }

  /** Keeps the entries of some segments until {@link #shareWith}. */
  synchronized void add(List<Map<String, byte[]>> segments) {
    waiting.addAll(segments);
  }

  /** Whether another owner may still lack one of the added entries. */
  synchronized boolean isPending() {
    return !waiting.isEmpty() || unfinished > 0;
  }

  /** Begins to write, once this node is one of the owners. Nodes that join later receive the entries by state transfer. Returns at once. */
  synchronized void shareWith(ConsistentHash owners) {
    List<Map<String, byte[]>> segments = List.copyOf(waiting);
    if (!segments.isEmpty() && owners.getMembers().size() > 1) {
      blockingExecutor.execute(() -> share(segments));
      unfinished++;
    }
    waiting.clear();
  }

  private void share(List<Map<String, byte[]>> segments) {
    try {
      List<Map<String, byte[]>> unconfirmed = repair(repair(segments));
      if (!unconfirmed.isEmpty()) {
        ClusterLog.LOG.copyNotShared(unconfirmed.stream().mapToLong(Map::size).sum());
      }
      while (!unconfirmed.isEmpty() && running.getAsBoolean()) {
        Thread.sleep(Backoff.OUTAGE.millis());
        unconfirmed = repair(unconfirmed);
      }
      synchronized (this) {
        unfinished--;
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the entries whose write is not confirmed. */
  private List<Map<String, byte[]>> repair(List<Map<String, byte[]>> segments)
      throws InterruptedException {
    EntryRestorer restorer = new EntryRestorer(map);
    List<Map<String, byte[]>> unconfirmed = new ArrayList<>();
    for (Map<String, byte[]> entries : segments) {
      unconfirmed.add(restorer.repair(entries));
    }
    unconfirmed.removeIf(Map::isEmpty);
    return unconfirmed;
  }
}
