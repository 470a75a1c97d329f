package io.supervised.engine.node.recovery;

import io.supervised.engine.base.jdbc.DatabaseLog;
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
    Map<String, byte[]> rows = store.read(key -> true);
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
