package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.engine.registry.EntryCodec;
import org.infinispan.Cache;
import org.infinispan.commands.write.PutKeyValueCommand;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.context.Flag;
import org.infinispan.context.InvocationContext;
import org.infinispan.context.impl.FlagBitSets;
import org.infinispan.distribution.DistributionManager;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.DDAsyncInterceptor;
import org.infinispan.interceptors.impl.EntryWrappingInterceptor;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.statetransfer.CommitManager;
import org.infinispan.topology.CacheTopology.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Infinispan from discarding entries that this replica needs. During a merge or a state transfer, Infinispan tracks the keys that a replica
 * writes, and discards the entries that arrive for them. It does not reset that record when a conflict resolution is interrupted. The replicas of a
 * later merge would then never agree, and a later state transfer would omit entries. Public for Infinispan.
 *
 * <p>Can be removed once Infinispan consults the merge policy before it discards a merged entry, and forgets the writes of segments that it has lost.
 */
@Listener
public final class WriteTracking extends DDAsyncInterceptor {

  private final InternalDataContainer<Object, Object> container;
  private final DistributionManager distribution;
  private final CommitManager commits;

  @SuppressWarnings("unchecked") // the container holds the storage format
  private WriteTracking(Cache<?, ?> cache) {
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.distribution = cache.getAdvancedCache().getDistributionManager();
    this.commits = ComponentRegistry.componentOf(cache, CommitManager.class);
  }

  /** Applies to a running cache from now on. */
  public static void correct(Cache<?, ?> cache) {
    WriteTracking tracking = new WriteTracking(cache);
    cache.addListener(tracking);
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .addInterceptorBefore(tracking, EntryWrappingInterceptor.class);
  }

  /** Forgets the writes to segments that this node no longer owns, so that their next transfer is complete. */
  @TopologyChanged
  public void topologyChanged(TopologyChangedEvent<?, ?> event) {
    if (!event.isPre()) {
      LocalizedCacheTopology topology = distribution.getCacheTopology();
      for (int segment = 0; segment < topology.getNumSegments(); segment++) {
        if (!topology.isSegmentWriteOwner(segment)) {
          commits.stopTrackFor(Flag.PUT_FOR_STATE_TRANSFER, segment);
        }
      }
    }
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
    byte[] merged = bytesOf(write.getValue());
    container.compute(
        write.getSegment(),
        write.getKey(),
        (key, present, entries) ->
            present == null || EntryCodec.isNewer(merged, bytesOf(present.getValue()))
                ? entries.create(key, write.getValue(), write.getMetadata())
                : present);
  }
}
