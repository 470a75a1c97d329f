package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridViews.topologyOf;
import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.engine.cluster.patch.EvictingSegment;
import io.supervised.engine.cluster.patch.RemoteReader;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.SegmentListing;
import io.supervised.engine.registry.replica.DirectWrites;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillMap;
import io.supervised.engine.registry.store.Store;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.infinispan.Cache;
import org.infinispan.commons.CacheException;
import org.infinispan.container.entries.CacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.context.Flag;
import org.infinispan.distribution.DistributionInfo;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.jspecify.annotations.Nullable;

/** Implements the registry's map on an Infinispan cache. {@link BulkAccess} and {@link OwnEntries} have what differs between its modes. */
public final class CacheMap implements ImportTarget {

  private final Cache<String, byte[]> cache;
  private final InternalDataContainer<?, ?> container;
  private final Optional<Store> store;
  private final OwnEntries own;
  private final DirectWrites direct;
  private final Predicate<String> isRepaired;
  private final BulkAccess bulk;
  private final RemoteReader remote;
  private final ContainerReplica replica;

  /**
   * Creates the map.
   *
   * @param replicated whether every member has every entry
   * @param isRepaired whether no node will write an older copy of a key back to its owners
   */
  CacheMap(
      Cache<String, byte[]> cache,
      boolean replicated,
      Optional<Store> store,
      DirectWrites direct,
      Predicate<String> isRepaired) {
    this.isRepaired = isRepaired;
    this.store = store;
    this.cache = cache;
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.own = OwnEntries.of(cache, container);
    this.direct = direct;
    this.replica = new ContainerReplica(cache, store, direct);
    this.bulk = replicated
        ? new BulkAccess.Replicated(cache, own, new BatchedWrites(cache.getAdvancedCache()))
        : new BulkAccess.Partitioned(cache, own);
    this.remote = new RemoteReader(
        () -> topologyOf(cache).getTopologyId(),
        Duration.ofMillis(cache.getCacheConfiguration().clustering().remoteTimeout()));
  }

  /** This node's own copy. */
  ContainerReplica replica() {
    return replica;
  }

  /** Compares on the owner of the key, whose entry can differ from this node's: a write can miss a copy while partitions merge. */
  @Override
  public CompletionStage<Optional<byte[]>> replace(
      String key, byte @Nullable [] expected, byte[] next) {
    if (expected == null) {
      return cache.putIfAbsentAsync(key, next).thenApply(Optional::ofNullable);
    }
    return cache
        .replaceAsync(key, expected, next)
        .thenCompose(replaced -> replaced
            ? CompletableFuture.completedStage(Optional.empty())
            : replace(key, null, next));
  }

  @Override
  public boolean writesBatches() {
    return bulk instanceof BulkAccess.Replicated;
  }

  @Override
  public Set<String> writeBatch(Map<String, byte[]> entries) {
    return bulk.write(entries);
  }

  @Override
  public Set<String> writeStoredBatch(Map<String, byte[]> entries) {
    return bulk.writeStored(entries);
  }

  @Override
  public CompletionStage<Boolean> remove(String key, byte[] expected) {
    if (!mayRemove(key)) {
      return CompletableFuture.failedStage(new IllegalStateException("the data grid is busy"));
    } else if (!direct.covers(key)) {
      return cache.removeAsync(key, expected);
    }
    // The row first: only a name that is left in the data grid is purged again.
    return store
        .filter(Store::isShared)
        .map(shared -> shared.remove(key, expected))
        .orElse(CompletableFuture.completedStage(null))
        .thenCompose(rowRemoved -> direct.remove(key, expected));
  }

  @Override
  public boolean mayRemove(String key) {
    return isRepaired.test(key) && (!direct.covers(key) || direct.isStable());
  }

  @Override
  public Optional<EntryArchive> archive() {
    return store.flatMap(Store::archive);
  }

  @Override
  public CompletionStage<Boolean> forget(String key, byte[] expected) {
    if (!direct.covers(key)) {
      return cache.getAdvancedCache().withFlags(Flag.SKIP_CACHE_STORE).removeAsync(key, expected);
    }
    return direct.remove(key, expected).exceptionally(unconfirmed -> false);
  }

  @Override
  public byte @Nullable [] get(String key) {
    try {
      // An owner reads its own copy, unless a topology change may have discarded that meanwhile.
      LocalizedCacheTopology before = topologyOf(cache);
      if (before.isConnected() && before.isReadOwner(key)) {
        byte[] local = getLocal(key);
        if (before.getTopologyId() == topologyOf(cache).getTopologyId()
            && cache.getStatus().allowInvocations()) {
          return local;
        }
      }
      return remote.read(() -> cache.getAsync(key));
    } catch (CacheException failed) {
      throw GridReads.unreadable(failed);
    }
  }

  @Override
  public void forEach(BiConsumer<String, byte[]> action) {
    bulk.forEach(action);
  }

  @Override
  public void forEachLocal(BiConsumer<String, byte[]> action) {
    own.forEach(action);
  }

  @Override
  public void forEachInHeap(BiConsumer<String, byte[]> action) {
    own.forEachInHeap(action);
  }

  @Override
  public int segmentCount() {
    return cache.getCacheConfiguration().clustering().hash().numSegments();
  }

  @Override
  public boolean evicts() {
    return own instanceof OwnEntries.Evicting;
  }

  @Override
  public byte @Nullable [] getLocal(String key) {
    CacheEntry<?, ?> entry = container.peek(key);
    return entry == null ? null : bytesOf(entry.getValue());
  }

  @Override
  public boolean addLocal(String key, byte[] entry) {
    DistributionInfo owners = topologyOf(cache).getDistribution(key);
    return owners.isWriteOwner()
        ? own.add(owners.segmentId(), key, entry)
        : cache.getCacheManager().getMembers().containsAll(owners.writeOwners());
  }

  @Override
  public List<SpillMap> adoptLocal(LoadedEntries entries) {
    return own.adopt(entries);
  }

  @Override
  public List<Map<String, byte[]>> localSnapshot() {
    return own.snapshot();
  }

  @Override
  public SegmentListing list(int segment, boolean withEvicted) {
    byte[] listing = evicts() ? get(EvictingSegment.listingKey(segment, withEvicted)) : null;
    return listing == null
        ? ImportTarget.super.list(segment, withEvicted)
        : SegmentListing.fromBytes(listing);
  }

  @Override
  public Optional<Copy> ownCopy(int segment) {
    LocalizedCacheTopology topology = topologyOf(cache);
    return own instanceof OwnEntries.Evicting evicting
            && topology.isConnected()
            && topology.isSegmentReadOwner(segment)
            && cache.getStatus().allowInvocations()
        ? evicting.container().segment(segment).map(Copy.class::cast)
        : Optional.empty();
  }

  @Override
  public boolean mayContain(String key) {
    try {
      return !topologyOf(cache).isReadOwner(key) || getLocal(key) != null;
    } catch (UncheckedIOException damaged) {
      return true;
    }
  }

  @Override
  public boolean isTransferring() {
    return topologyOf(cache).getPendingCH() != null;
  }

  @Override
  public void forEachIn(int segment, BiConsumer<String, byte[]> action) {
    bulk.forEachIn(segment, action);
  }

  @Override
  public GridView view() {
    return replica.view();
  }

  @Override
  public void observe(Observer observer) {
    direct.observe(observer);
    EntryListener.add(cache, observer);
  }
}
