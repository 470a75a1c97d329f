package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridReads.fromOwners;
import static io.supervised.engine.cluster.GridReads.read;
import static io.supervised.engine.cluster.GridReads.readSegment;
import static io.supervised.engine.cluster.GridReads.reading;
import static io.supervised.engine.cluster.GridViews.topologyOf;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.infinispan.Cache;
import org.infinispan.context.Flag;
import org.infinispan.distribution.LocalizedCacheTopology;

/** Reads and writes many entries of a cache at once, which depends on whether every member has them all. */
sealed interface BulkAccess {

  /** Writes entries, and returns the keys that it has written. */
  Set<String> write(Map<String, byte[]> entries);

  /** The same for entries that the store has already. */
  Set<String> writeStored(Map<String, byte[]> entries);

  void forEach(BiConsumer<String, byte[]> action);

  void forEachIn(int segment, BiConsumer<String, byte[]> action);

  record Replicated(Cache<String, byte[]> cache, OwnEntries own, BatchedWrites batched)
      implements BulkAccess {

    @Override
    public Set<String> write(Map<String, byte[]> entries) {
      return batched.write(entries);
    }

    @Override
    public Set<String> writeStored(Map<String, byte[]> entries) {
      return new BatchedWrites(cache.getAdvancedCache().withFlags(Flag.SKIP_CACHE_STORE))
          .write(entries);
    }

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      reading(() -> cache.forEach(action));
    }

    /** A member that is still joining reads as if the cache were partitioned. */
    @Override
    public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
      if (topologyOf(cache).isSegmentReadOwner(segment)) {
        own.forEachIn(segment, action);
      } else {
        new Partitioned(cache, own).forEachIn(segment, action);
      }
    }
  }

  /** Writes no batches, because a multi-key write can hold its locks until the remote timeout. */
  record Partitioned(Cache<String, byte[]> cache, OwnEntries own) implements BulkAccess {

    @Override
    public Set<String> write(Map<String, byte[]> entries) {
      return Set.of();
    }

    @Override
    public Set<String> writeStored(Map<String, byte[]> entries) {
      return Set.of();
    }

    @Override
    public void forEach(BiConsumer<String, byte[]> action) {
      reading(() -> read(fromOwners(cache).cacheEntrySet().stream(), action));
    }

    /** The own copy saves a distributed stream. It counts only if this node owned the segment throughout, because a previous owner discards it. */
    @Override
    public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
      LocalizedCacheTopology before = topologyOf(cache);
      if (before.isSegmentReadOwner(segment)) {
        Map<String, byte[]> entries = new HashMap<>();
        own.forEachIn(segment, entries::put);
        if (before.getTopologyId() == topologyOf(cache).getTopologyId()) {
          entries.forEach(action);
          return;
        }
      }
      readSegment(fromOwners(cache), segment, action);
    }
  }
}
