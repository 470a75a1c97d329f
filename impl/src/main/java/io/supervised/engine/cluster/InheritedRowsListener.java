package io.supervised.engine.cluster;

import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.store.Store;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.infinispan.Cache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;

/**
 * Has the store check this node's rows after a topology change. Only the primary owner of a key writes its row, and the previous owner may have
 * left with a backlog.
 */
@Listener(observation = Listener.Observation.POST)
public final class InheritedRowsListener implements Store.Entries {

  private final Cache<String, byte[]> cache;
  private final ReplicatedMap map;
  private final Store store;

  InheritedRowsListener(Cache<String, byte[]> cache, ReplicatedMap map, Store store) {
    this.cache = cache;
    this.map = map;
    this.store = store;
  }

  @TopologyChanged
  public void changed(TopologyChangedEvent<String, byte[]> event) {
    store.inherit(this);
  }

  @Override
  public void forEach(BiConsumer<String, byte[]> action) {
    LocalizedCacheTopology topology =
        cache.getAdvancedCache().getDistributionManager().getCacheTopology();
    Optional<EvictingContainer> evicting = EvictingContainer.of(cache);
    if (evicting.isPresent()) { // reads no evicted entry of another primary owner
      for (int segment : topology.getLocalPrimarySegments()) {
        evicting.get().segment(segment).ifPresent(entries -> entries.forEach(action));
      }
      return;
    }
    map.forEachLocal((key, entry) -> {
      if (topology.getDistribution(key).isPrimary()) {
        action.accept(key, entry);
      }
    });
  }
}
