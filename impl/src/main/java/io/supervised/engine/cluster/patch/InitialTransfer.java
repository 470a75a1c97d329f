package io.supervised.engine.cluster.patch;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.registry.SegmentListing;
import java.util.concurrent.CompletionException;
import org.infinispan.Cache;
import org.infinispan.commons.CacheException;
import org.infinispan.commons.TimeoutException;
import org.infinispan.configuration.cache.StateTransferConfiguration;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.manager.EmbeddedCacheManager;
import org.infinispan.statetransfer.StateTransferManager;

/**
 * Waits for the first state transfer of a cache with a store. Infinispan has one time limit for the whole transfer, whose size the heap does not
 * bound, so this class applies the limit to a lack of progress.
 *
 * <p>Can be removed once Infinispan keeps waiting for a transfer that makes progress.
 */
public record InitialTransfer(Cache<String, byte[]> cache) {

  /** A transfer that is slower counts as stalled. */
  private static final int MILLIS_PER_ENTRY = 50;

  /** Returns a started cache once it has its entries. Without a store, Infinispan has waited already. */
  public static Cache<String, byte[]> complete(Cache<String, byte[]> cache) {
    if (cache.getCacheConfiguration().persistence().usingStores()) {
      new InitialTransfer(cache).await();
      EvictingContainer.of(cache).ifPresent(cache::addListener);
    }
    return cache;
  }

  /** The number of entries that a cache holds on this node. Unlike the cache itself, it is available during the transfer. */
  public static int localEntries(EmbeddedCacheManager manager, String name) {
    ComponentRegistry components =
        GlobalComponentRegistry.of(manager).getNamedComponentRegistry(name);
    if (components == null || components.getInternalDataContainer() == null) {
      return 0; // the cache is not wired yet
    }
    return components.getInternalDataContainer().wired().sizeIncludingExpired();
  }

  private void await() {
    StateTransferConfiguration transfer =
        cache.getCacheConfiguration().clustering().stateTransfer();
    transfer
        .attributes()
        .attribute(StateTransferConfiguration.AWAIT_INITIAL_TRANSFER)
        .set(true);
    int received = 0;
    long idleMillis = 0;
    while (true) {
      try {
        ComponentRegistry.componentOf(cache, StateTransferManager.class)
            .waitForInitialStateTransferToComplete();
        return;
      } catch (TimeoutException late) {
        int now = cache.getAdvancedCache().getDataContainer().sizeIncludingExpired();
        // writes of running children arrive even if the transfer hangs
        idleMillis = now - received > transfer.timeout() / MILLIS_PER_ENTRY
            ? 0
            : idleMillis + transfer.timeout();
        received = now;
        if (idleMillis > 0 && idleMillis > evictedChildren()) {
          throw late;
        }
      }
    }
  }

  /** An estimate. The transfer to another node may come first, and gets a millisecond for each child. */
  private long evictedChildren() {
    try {
      byte[] listing = Waits.join(cache.getAsync(EvictingSegment.listingKey(0, false)));
      long segments = cache.getCacheConfiguration().clustering().hash().numSegments();
      return listing == null ? 0 : segments * SegmentListing.fromBytes(listing).omitted();
    } catch (CacheException | CompletionException unreachable) {
      return 0;
    }
  }
}
