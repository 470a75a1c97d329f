package io.supervised.engine.cluster.patch;

import io.supervised.engine.registry.EntryCodec;
import org.infinispan.Cache;
import org.infinispan.commands.write.PutKeyValueCommand;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.context.InvocationContext;
import org.infinispan.context.impl.FlagBitSets;
import org.infinispan.distribution.DistributionManager;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.infinispan.interceptors.impl.EntryWrappingInterceptor;
import org.infinispan.topology.CacheTopology.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Applies a merged entry that Infinispan has discarded although it is newer than this replica's. Infinispan discards it if the replica
 * has written the key since it began to track writes, which it does not reset when a conflict resolution is interrupted. The replicas would
 * then never agree, and {@link ConflictResolutionRetrier} would block all writes indefinitely.
 *
 * <p>Can be removed once Infinispan consults the merge policy before it discards a merged entry.
 */
public final class MergedWrites extends DDAsyncInterceptor {

  private final InternalDataContainer<Object, Object> container;
  private final DistributionManager distribution;

  @SuppressWarnings("unchecked") // the container holds the storage format
  private MergedWrites(Cache<?, ?> cache) {
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.distribution = cache.getAdvancedCache().getDistributionManager();
  }

  /** Applies to the merges of a running cache from now on. */
  public static void enforce(Cache<?, ?> cache) {
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptorBefore(new MergedWrites(cache), EntryWrappingInterceptor.class);
  }

  @Override
  public @Nullable Object visitPutKeyValueCommand(
      InvocationContext context, PutKeyValueCommand write) {
    // The writes of a state transfer have the same flag, but are local.
    boolean merged = write.hasAnyFlag(FlagBitSets.PUT_FOR_STATE_TRANSFER)
        && !write.hasAnyFlag(FlagBitSets.CACHE_MODE_LOCAL);
    return merged
        ? invokeNextThenAccept(context, write, (same, committed, result) -> applyIfNewer(committed))
        : invokeNext(context, write);
  }

  /** Infinispan notifies the listeners and the store also of a write that it discards. */
  private void applyIfNewer(PutKeyValueCommand write) {
    LocalizedCacheTopology topology = distribution.getCacheTopology();
    if (topology.getPhase() != Phase.CONFLICT_RESOLUTION
        || !topology.isSegmentWriteOwner(write.getSegment())) {
      return;
    }
    byte[] merged = StorageFormat.frame(write.getValue());
    container.compute(
        write.getSegment(),
        write.getKey(),
        (key, present, entries) ->
            present == null || EntryCodec.isNewer(merged, StorageFormat.frame(present.getValue()))
                ? entries.create(key, write.getValue(), write.getMetadata())
                : present);
  }
}
