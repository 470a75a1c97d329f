package io.supervised.engine.recovery;

import io.supervised.engine.log.JoinLog;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.RestartMarks;
import io.supervised.engine.registry.Restoration;
import io.supervised.engine.replica.ReplicaJournal;
import io.supervised.engine.store.Store;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Children that outlive the cluster: what a store has of them comes back when a node starts. */
public record StoredChildren(
    Store store,
    String node,
    Duration timeout,
    ToIntFunction<String> segmentOf,
    Optional<ReplicaJournal> replicas) {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * What has come back.
   *
   * @param lastRound the last one in which anything was written; 0 if nothing was
   * @param discarded states that the cluster has gone on without, by {@link RegistryKey}
   * @param marks to be published once the node is a member; empty for a shared store
   */
  public record Restored(
      long lastRound, Map<String, byte[]> discarded, Optional<RestartMarks> marks) {}

  /**
   * Opens the store, brings what it has into the data grid, and has it keep what is there from now on.
   *
   * @param data opens the data grid
   */
  public Restored restore(Supplier<ReplicatedMap> data) throws InterruptedException {
    long begun = System.nanoTime();
    Map<String, byte[]> former = store.open(node);
    replicas.ifPresent(journal -> journal.restore(former));
    former.keySet().removeIf(ReplicaJournal::isKey);
    ReplicatedMap present = data.get();
    // this node may already be the primary owner of keys that the members write
    store.start(
        action -> {
          present.forEachHere(action);
          replicas.ifPresent(journal -> journal.forEach(action));
        },
        present::get);
    Restoration restoration = new Restoration(present);
    Map<String, byte[]> missing = restoration.bring(former);
    while (!missing.isEmpty()) {
      if (System.nanoTime() - begun > timeout.toNanos()) {
        throw JoinLog.LOG.notRestored(node, missing.size(), timeout);
      }
      LockSupport.parkNanos(RETRY_NANOS);
      missing = restoration.bring(missing);
    }
    store.catchUp();
    if (!former.isEmpty()) {
      JoinLog.LOG.restored(
          node, former.size(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
    }
    long lastRound = former.values().stream().mapToLong(EntryCodec::round).max().orElse(0);
    Map<String, byte[]> discarded = new HashMap<>(restoration.discarded());
    if (store.isShared()) {
      return new Restored(lastRound, discarded, Optional.empty());
    }
    RestartMarks marks = new RestartMarks(present, segmentOf);
    former.forEach((key, entry) -> {
      if (marks.isLost(key, entry)) {
        discarded.put(key, entry);
      }
    });
    former.forEach(marks::include);
    return new Restored(lastRound, discarded, Optional.of(marks));
  }
}
