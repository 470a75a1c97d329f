package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.cluster.patch.NewestEntrySegment;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.replica.DirectWrites;
import io.supervised.engine.registry.replica.DirectWrites.Topology;
import io.supervised.engine.registry.store.Store;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.commons.marshall.WrappedByteArray;
import org.infinispan.container.entries.CacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.distribution.DistributionManager;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.distribution.ch.KeyPartitioner;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.metadata.EmbeddedMetadata;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.remoting.transport.Address;
import org.infinispan.topology.CacheTopology.Phase;
import org.jspecify.annotations.Nullable;

/** Gives {@link DirectWrites} access to this node's data container, past Infinispan's locks, listeners and store. Public for Infinispan. */
@Listener(observation = Listener.Observation.POST)
public final class ContainerReplica implements DirectWrites.Replica {
  private final Cache<String, byte[]> cache;
  private final InternalDataContainer<Object, Object> container;
  private final KeyPartitioner partitioner;
  private final DistributionManager distribution;
  private final Optional<Store> journals;
  private final DirectWrites writes;
  private volatile @Nullable Converted last;
  private volatile @Nullable CachedView cachedView;

  /** Every write reads the view, and it seldom changes. */
  private record CachedView(
      LocalizedCacheTopology topology, List<Address> reachable, GridView view) {}

  private record Converted(
      LocalizedCacheTopology from, @Nullable Topology stable) {}

  @SuppressWarnings("unchecked") // the container holds the storage format
  ContainerReplica(Cache<String, byte[]> cache, Optional<Store> store, DirectWrites writes) {
    this.cache = cache;
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.partitioner = ComponentRegistry.componentOf(cache, KeyPartitioner.class);
    this.distribution = cache.getAdvancedCache().getDistributionManager();
    this.journals = store.filter(present -> !present.isShared());
    this.writes = writes;
  }

  /** Starts to accept and send direct writes. */
  void attach() {
    if (EvictingContainer.of(cache).isEmpty()) {
      NewestEntrySegment.install(container);
    }
    cache.addListener(this);
    writes.attach(this);
  }

  @TopologyChanged
  public void topologyChanged(TopologyChangedEvent<String, byte[]> event) {
    writes.topologyChanged();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // cheap, and never equates different topologies
  public @Nullable Topology stableTopology() {
    LocalizedCacheTopology topology = distribution.getCacheTopology();
    Converted converted = last;
    if (converted == null || converted.from() != topology) {
      converted = new Converted(topology, convert(topology));
      last = converted; // a racing thread computes the same value
    }
    return cache.getStatus().allowInvocations() ? converted.stable() : null;
  }

  /** The nodes that hold the data grid at present. */
  @SuppressWarnings("ReferenceEquality") // cheap, and never equates different topologies
  GridView view() {
    LocalizedCacheTopology topology = distribution.getCacheTopology();
    List<Address> reachable = cache.getCacheManager().getMembers();
    CachedView known = cachedView;
    if (known == null || known.topology() != topology || !known.reachable().equals(reachable)) {
      known = new CachedView(topology, reachable, GridViews.of(topology, reachable));
      cachedView = known; // a racing thread computes the same value
    }
    return known.view();
  }

  private @Nullable Topology convert(LocalizedCacheTopology topology) {
    if (topology.getPhase() != Phase.NO_REBALANCE || !topology.isConnected()) {
      return null;
    }
    List<List<UUID>> owners = IntStream.range(0, topology.getCurrentCH().getNumSegments())
        .mapToObj(segment -> topology.getSegmentDistribution(segment).writeOwners().stream()
            .map(OwnCacheManager::uuid)
            .toList())
        .toList();
    // the sides of a network partition number their topologies independently
    long id =
        (long) topology.getTopologyId() << Integer.SIZE | Integer.toUnsignedLong(owners.hashCode());
    List<UUID> nodes =
        topology.getActualMembers().stream().map(OwnCacheManager::uuid).toList();
    return new Topology(id, nodes, key -> owners.get(partitioner.getSegment(key)));
  }

  @Override
  public int segmentOf(String key) {
    return partitioner.getSegment(key);
  }

  @Override
  public byte @Nullable [] get(int segment, String key) {
    CacheEntry<?, ?> entry = container.peek(segment, key);
    return entry == null ? null : bytesOf(entry.getValue());
  }

  @Override
  public void putIfNewer(int segment, String key, byte[] entry) {
    container.put(segment, key, new WrappedByteArray(entry), EmbeddedMetadata.EMPTY, null, -1, -1);
  }

  @Override
  public void journal(String key, byte[] entry, Runnable done) {
    journals.ifPresentOrElse(store -> store.write(key, entry).thenRun(done), done);
  }

  @Override
  public void remove(String key, byte[] expected, Runnable done) {
    container.compute(
        partitioner.getSegment(key),
        key,
        (same, present, factory) ->
            present == null || Arrays.equals(bytesOf(present.getValue()), expected)
                ? null
                : present);
    journals.ifPresentOrElse(store -> store.remove(key, expected).thenRun(done), done);
  }
}
