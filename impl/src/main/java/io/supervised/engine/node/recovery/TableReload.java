package io.supervised.engine.node.recovery;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.replica.EntryRestorer;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.store.Store;
import java.util.Map;

/** Adds the rows of a shared store that the data grid lacks, while the cluster serves. */
public record TableReload(Store store, ImportTarget map, ReplicaGuard replicas) {

  /** Blocks, and throws unless the data grid has all rows afterwards. */
  public void run() throws Exception {
    add(store.read(key -> true));
  }

  /**
   * As {@link #run}, but only logs a table that it cannot read, because children must run without the database too under {@code
   * supervised.store.on-failure=continue}. It leaves lost segments to their own recovery, so that they do not block the others.
   */
  public void runIfReadable() throws InterruptedException {
    Map<String, byte[]> rows;
    try {
      rows = store.read(key -> !replicas.isLost(key));
    } catch (InterruptedException stop) {
      throw stop;
    } catch (Exception unreadable) {
      DatabaseLog.LOG.notReloaded(unreadable);
      return;
    }
    int count = rows.size();
    add(rows);
    DatabaseLog.LOG.reloaded(count);
  }

  private void add(Map<String, byte[]> rows) throws InterruptedException {
    try {
      EntryBatches.forEach(rows::forEach, this::addMissing);
    } finally {
      rows.clear();
    }
  }

  private void addMissing(Map<String, byte[]> batch) throws InterruptedException {
    // guarded, because a rejoining node discards the copy that it had before
    batch
        .entrySet()
        .removeIf(row -> !replicas.read(
            row.getKey(), () -> EntryCodec.isNewer(row.getValue(), map.get(row.getKey()))));
    Map<String, byte[]> failed = new EntryRestorer(map).restore(batch);
    if (!failed.isEmpty()) {
      throw DatabaseLog.LOG.rowsNotReplicated(failed.size());
    }
  }
}
