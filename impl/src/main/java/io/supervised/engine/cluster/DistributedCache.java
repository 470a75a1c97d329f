package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridViews.topologyOf;
import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.cluster.patch.EvictingSegment;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.replica.PartitionedCache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.commands.topology.CacheLeaveCommand;
import org.infinispan.commons.util.IntSets;
import org.infinispan.container.entries.InternalCacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.distribution.ch.ConsistentHash;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.remoting.transport.Address;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.topology.TopologyManagementHelper;
import org.jspecify.annotations.Nullable;

/** Exposes the local segments of a distributed cache, and reports entries before Infinispan discards them. Public for Infinispan. */
@Listener
public final class DistributedCache implements PartitionedCache {

  private static final long LEAVE_TIMEOUT_MILLIS = 1_000;

  /** Tells the coordinator to remove a node without waiting for a rebalance. */
  private static final long NO_REBALANCE = -1;

  private final Cache<String, byte[]> cache;
  private final ReplicatedMap map;
  private final InternalDataContainer<Object, Object> container;
  private final Optional<EvictingContainer> evicting;
  private final Address self;
  private volatile @Nullable Observer observer;

  @SuppressWarnings("unchecked") // the container holds the storage format
  DistributedCache(Cache<String, byte[]> cache, ReplicatedMap map) {
    this.cache = cache;
    this.map = map;
    this.evicting = EvictingContainer.of(cache);
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.self = cache.getCacheManager().getAddress();
  }

  @Override
  public ReplicatedMap map() {
    return map;
  }

  @Override
  public List<Set<UUID>> owners() {
    int segments = topologyOf(cache).getReadConsistentHash().getNumSegments();
    return IntStream.range(0, segments).mapToObj(this::owners).toList();
  }

  @Override
  public Set<UUID> owners(int segment) {
    ConsistentHash hash = topologyOf(cache).getReadConsistentHash();
    return Set.copyOf(GridViews.uuids(hash.locateOwnersForSegment(segment)));
  }

  @Override
  public Map<String, byte[]> entries(int segment) {
    return copyOf(container, evicting, segment);
  }

  /** Copies the entries of a segment without loading the evicted ones. */
  static Map<String, byte[]> copyOf(
      InternalDataContainer<Object, Object> container,
      Optional<EvictingContainer> evicting,
      int segment) {
    if (evicting.isPresent()) {
      return evicting.get().snapshot(segment);
    }
    Map<String, byte[]> entries = new HashMap<>();
    container.forEach(IntSets.immutableSet(segment), entry -> put(entry, entries));
    return entries;
  }

  /** The entries of each segment of which this node has any. */
  @SuppressWarnings("unchecked") // the container holds the storage format
  static List<Map<String, byte[]>> copyOf(Cache<String, byte[]> cache) {
    InternalDataContainer<Object, Object> container =
        ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    return IntStream.range(0, cache.getCacheConfiguration().clustering().hash().numSegments())
        .mapToObj(segment -> copyOf(container, EvictingContainer.of(cache), segment))
        .filter(entries -> !entries.isEmpty())
        .toList();
  }

  @Override
  public void observe(Observer added) {
    observer = added;
    container.addRemovalListener(this::removed);
    cache.addListener(this);
  }

  /** A segment is at risk when this node loses it, and when it gets another owner, whose stale entries could overwrite the local ones. */
  @TopologyChanged
  public void topologyChanged(TopologyChangedEvent<String, byte[]> event) {
    if (!event.isPre()) {
      observer().changed();
      return;
    }
    observer().changing();
    ConsistentHash before = event.getReadConsistentHashAtStart();
    retain(before, segment -> {
      List<Address> next = event.getReadConsistentHashAtEnd().locateOwnersForSegment(segment);
      return !next.contains(self) || !before.locateOwnersForSegment(segment).containsAll(next);
    });
  }

  /** Includes the writes that arrived after the topology change was announced. */
  private void removed(Iterable<InternalCacheEntry<Object, Object>> entries) {
    LocalizedCacheTopology topology = topologyOf(cache);
    Map<Integer, Map<String, byte[]>> segments = new HashMap<>();
    if (entries instanceof EvictingSegment.Values values) {
      Map<String, byte[]> snapshot = values.snapshot();
      snapshot.keySet().stream()
          .findAny()
          .ifPresent(key -> segments.put(topology.getSegment(key), snapshot));
    } else {
      entries.forEach(entry -> put(
          entry,
          segments.computeIfAbsent(topology.getSegment(entry.getKey()), none -> new HashMap<>())));
    }
    observer().retain(segments);
  }

  @Override
  public void leave() {
    LocalizedCacheTopology topology = topologyOf(cache);
    // This node confirms writes until its cache has stopped.
    cache.addListener(new EntryListener.Local(
        (key, entry) -> observer().retain(Map.of(topology.getSegment(key), Map.of(key, entry)))));
    retain(topologyOf(cache).getWriteConsistentHash(), segment -> true);
    cache.stop();
  }

  /** Infinispan sends its own request only once, whatever becomes of it. */
  @Override
  public void repeatLeave() throws InterruptedException {
    GlobalComponentRegistry components = GlobalComponentRegistry.of(cache.getCacheManager());
    try {
      CacheLeaveCommand leave = new CacheLeaveCommand(cache.getName(), self, NO_REBALANCE);
      CompletionStage<?> confirmed = new TopologyManagementHelper(components)
          .executeOnCoordinator(
              components.getComponent(Transport.class), leave, LEAVE_TIMEOUT_MILLIS);
      Waits.get(confirmed.toCompletableFuture(), LEAVE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | RuntimeException failed) {
      // The handoff repeats the request, and reports the copies that remain.
      ClusterLog.LOG.debugf(failed, "the coordinator has not confirmed that %s leaves", self);
    }
  }

  private void retain(ConsistentHash hash, IntPredicate atRisk) {
    Map<Integer, Map<String, byte[]>> segments = new HashMap<>();
    for (int segment = 0; segment < hash.getNumSegments(); segment++) {
      if (hash.isSegmentLocalToNode(self, segment) && atRisk.test(segment)) {
        segments.put(segment, entries(segment));
      }
    }
    observer().retain(segments);
  }

  private static void put(InternalCacheEntry<Object, Object> entry, Map<String, byte[]> entries) {
    entries.put((String) entry.getKey(), bytesOf(entry.getValue()));
  }

  private Observer observer() {
    return requireNonNull(observer);
  }
}
