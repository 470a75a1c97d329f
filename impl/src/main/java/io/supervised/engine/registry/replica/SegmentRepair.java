package io.supervised.engine.registry.replica;

import io.supervised.engine.core.replica.ReplicaPeers.Digest;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.spill.EntryBatches;
import io.supervised.engine.registry.spill.EntryDigest;
import io.supervised.engine.registry.store.backend.LocalEntries;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Compares and rewrites segments on behalf of a round. Thread-safe; blocks. */
record SegmentRepair(ReplicaContext context, LocalReplica local) {

  Map<Integer, Digest> digests(Set<Integer> segments) {
    Map<Integer, Digest> digests = new HashMap<>();
    for (int segment : segments) {
      Map<String, byte[]> entries = local.cache().entries(segment);
      digests.put(
          segment, new Digest(EntryDigest.of(entries), local.copy(segment).digestWith(entries)));
    }
    return digests;
  }

  boolean push(Set<Integer> segments) {
    RegistryLog.REPLICA_LOG.debugf("node '%s' rewrites segments %s", context.node(), segments);
    return write(action -> {
      for (int segment : segments) {
        Map<String, byte[]> served = local.cache().entries(segment);
        served.forEach(action);
        local.copy(segment).newerThan(served).forEach(action);
      }
    });
  }

  /** Returns whether all owners have the entries, or newer ones. */
  boolean write(LocalEntries entries) {
    EntryRestorer restorer = new EntryRestorer(local.cache().map());
    AtomicBoolean complete = new AtomicBoolean(true);
    try {
      EntryBatches.forEach(
          entries::forEach,
          batch -> complete.set(complete.get() && restorer.repair(batch).isEmpty()));
      return complete.get();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
