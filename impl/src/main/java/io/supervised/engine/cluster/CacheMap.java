package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridViews.topologyOf;
import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.NotExecutedException;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.patch.EvictingContainer;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.infinispan.AdvancedCache;
import org.infinispan.Cache;
import org.infinispan.CacheStream;
import org.infinispan.commons.CacheException;
import org.infinispan.commons.util.IntSets;
import org.infinispan.container.entries.CacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.context.Flag;
import org.infinispan.distribution.DistributionInfo;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.jspecify.annotations.Nullable;

/** Implements the registry's map on an Infinispan cache. */
public final class CacheMap implements ImportTarget {

  private final Cache<String, byte[]> cache;
  private final InternalDataContainer<?, ?> container;
  private final boolean replicated;
  private final Optional<Store> store;
  private final Optional<EvictingContainer> evicting;
  private final DirectWrites direct;
  private final Predicate<String> isRepaired;
  private final BatchedWrites batched;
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
    this.evicting = EvictingContainer.of(cache);
    this.cache = cache;
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.replicated = replicated;
    this.direct = direct;
    this.replica = new ContainerReplica(cache, store, direct);
    this.batched = new BatchedWrites(cache.getAdvancedCache());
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

  /** In a distributed cache, a multi-key write can hold its locks until the remote timeout. */
  @Override
  public boolean writesBatches() {
    return replicated;
  }

  @Override
  public Set<String> writeBatch(Map<String, byte[]> entries) {
    return replicated ? batched.write(entries) : Set.of();
  }

  @Override
  public Set<String> writeStoredBatch(Map<String, byte[]> entries) {
    return replicated
        ? new BatchedWrites(cache.getAdvancedCache().withFlags(Flag.SKIP_CACHE_STORE))
            .write(entries)
        : Set.of();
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
        byte[] own = getLocal(key);
        if (before.getTopologyId() == topologyOf(cache).getTopologyId()
            && cache.getStatus().allowInvocations()) {
          return own;
        }
      }
      return remote.read(() -> cache.getAsync(key));
    } catch (CacheException failed) {
      throw unreadable(failed);
    }
  }

  /** Queries pass the failure of a read on to the application, which must not need to know Infinispan. */
  private static NotExecutedException unreadable(CacheException failed) {
    return ClusterLog.LOG.gridUnreadable(String.valueOf(failed.getMessage()), failed);
  }

  private static void reading(Runnable read) {
    try {
      read.run();
    } catch (CacheException failed) {
      throw unreadable(failed);
    }
  }

  @Override
  public void forEach(BiConsumer<String, byte[]> action) {
    if (replicated) {
      reading(() -> cache.forEach(action));
    } else {
      reading(() -> read(fromOwners().cacheEntrySet().stream(), action));
    }
  }

  private static void read(
      CacheStream<CacheEntry<String, byte[]>> entries, BiConsumer<String, byte[]> action) {
    try (entries) {
      entries.iterator().forEachRemaining(entry -> action.accept(entry.getKey(), entry.getValue()));
    }
  }

  /** With a shared store, Infinispan would ask only this node and the store, which is write-only. */
  private AdvancedCache<String, byte[]> fromOwners() {
    return cache.getAdvancedCache().withFlags(Flag.SKIP_CACHE_LOAD);
  }

  @Override
  public void forEachLocal(BiConsumer<String, byte[]> action) {
    if (evicts()) {
      segments()
          .forEach(segment -> evicting
              .orElseThrow()
              .segment(segment)
              .ifPresent(entries -> entries.forEach(action)));
    } else {
      read(
          cache.getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL).cacheEntrySet().stream(),
          action);
    }
    checkRunning();
  }

  @Override
  public void forEachInHeap(BiConsumer<String, byte[]> action) {
    if (evicts()) {
      segments()
          .forEach(segment -> evicting
              .orElseThrow()
              .segment(segment)
              .ifPresent(entries -> entries.forEachResident(action)));
    } else {
      forEachLocal(action);
    }
  }

  /** A stopping cache discards its entries, and a partial snapshot must not replace a journal. */
  private void checkRunning() {
    if (!cache.getStatus().allowInvocations()) {
      throw unreadable(new CacheException("the cache has stopped"));
    }
  }

  @Override
  public int segmentCount() {
    return cache.getCacheConfiguration().clustering().hash().numSegments();
  }

  private IntStream segments() {
    return IntStream.range(0, segmentCount());
  }

  @Override
  public boolean evicts() {
    return evicting.isPresent();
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
        ? evicts() && evicting.orElseThrow().add(owners.segmentId(), key, entry)
        : cache.getCacheManager().getMembers().containsAll(owners.writeOwners());
  }

  @Override
  public List<SpillMap> adoptLocal(LoadedEntries entries) {
    EvictingContainer target = evicting.orElseThrow();
    return segments()
        .mapToObj(segment -> entries.moveInto(segment, target.segment(segment).orElseThrow()))
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public List<Map<String, byte[]>> localSnapshot() {
    List<Map<String, byte[]>> copies = evicting
        .map(source -> segments().mapToObj(source::snapshot).toList())
        .orElseGet(ImportTarget.super::localSnapshot);
    checkRunning();
    return copies;
  }

  @Override
  public SegmentListing list(int segment, boolean withEvicted) {
    byte[] listing = evicts() ? get(EvictingSegment.listingKey(segment, withEvicted)) : null;
    return listing == null
        ? ImportTarget.super.list(segment, withEvicted)
        : SegmentListing.fromBytes(listing);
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
    if (replicated && topologyOf(cache).isSegmentReadOwner(segment)) {
      readLocal(segment, action);
    } else {
      ownCopy(segment)
          .ifPresentOrElse(
              entries -> entries.forEach(action), () -> readSegment(fromOwners(), segment, action));
    }
  }

  /** Saves a distributed stream. Empty unless this node owned the segment throughout, because a previous owner discards its entries. */
  private Optional<Map<String, byte[]>> ownCopy(int segment) {
    LocalizedCacheTopology before = topologyOf(cache);
    if (!before.isSegmentReadOwner(segment)) {
      return Optional.empty();
    }
    Map<String, byte[]> entries = new HashMap<>();
    readLocal(segment, entries::put);
    return before.getTopologyId() == topologyOf(cache).getTopologyId()
        ? Optional.of(entries)
        : Optional.empty();
  }

  /** A stream copies each entry, which would be the largest cost of a query. */
  private void readLocal(int segment, BiConsumer<String, byte[]> action) {
    if (evicts()) {
      readSegment(fromOwners().withFlags(Flag.CACHE_MODE_LOCAL), segment, action);
    } else {
      container.forEach(
          IntSets.immutableSet(segment),
          entry -> action.accept((String) entry.getKey(), bytesOf(entry.getValue())));
    }
    checkRunning();
  }

  private static void readSegment(
      AdvancedCache<String, byte[]> source, int segment, BiConsumer<String, byte[]> action) {
    reading(() -> read(
        source.cacheEntrySet().stream().filterKeySegments(IntSets.immutableSet(segment)), action));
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
