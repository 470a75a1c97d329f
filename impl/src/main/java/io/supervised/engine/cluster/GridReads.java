package io.supervised.engine.cluster;

import io.supervised.NotExecutedException;
import io.supervised.engine.cluster.log.ClusterLog;
import java.util.function.BiConsumer;
import org.infinispan.AdvancedCache;
import org.infinispan.Cache;
import org.infinispan.CacheStream;
import org.infinispan.commons.CacheException;
import org.infinispan.commons.util.IntSets;
import org.infinispan.container.entries.CacheEntry;
import org.infinispan.context.Flag;

/** Reads many entries of a cache. Queries pass a failure on to the application, which must not need to know Infinispan. */
final class GridReads {

  private GridReads() {}

  static NotExecutedException unreadable(CacheException failed) {
    return ClusterLog.LOG.gridUnreadable(String.valueOf(failed.getMessage()), failed);
  }

  static void reading(Runnable read) {
    try {
      read.run();
    } catch (CacheException failed) {
      throw unreadable(failed);
    }
  }

  static void read(
      CacheStream<CacheEntry<String, byte[]>> entries, BiConsumer<String, byte[]> action) {
    try (entries) {
      entries.iterator().forEachRemaining(entry -> action.accept(entry.getKey(), entry.getValue()));
    }
  }

  static void readSegment(
      AdvancedCache<String, byte[]> source, int segment, BiConsumer<String, byte[]> action) {
    reading(() -> read(
        source.cacheEntrySet().stream().filterKeySegments(IntSets.immutableSet(segment)), action));
  }

  /** With a shared store, Infinispan would ask only this node and the store, which is write-only. */
  static AdvancedCache<String, byte[]> fromOwners(Cache<String, byte[]> cache) {
    return cache.getAdvancedCache().withFlags(Flag.SKIP_CACHE_LOAD);
  }

  /** A stopping cache discards its entries, and a partial snapshot must not replace a journal. */
  static void checkRunning(Cache<String, byte[]> cache) {
    if (!cache.getStatus().allowInvocations()) {
      throw unreadable(new CacheException("the cache has stopped"));
    }
  }
}
