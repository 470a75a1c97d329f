package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridViews.topologyOf;

import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.LocalEntries;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.infinispan.Cache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.remoting.transport.Address;
import org.jspecify.annotations.Nullable;

/**
 * Has the store check this node's rows after a topology change. The holder or the primary owner of a key writes its row, and that node may have
 * left with a backlog. While the members are the same as when this node joined, each of them still writes its own backlog.
 */
@Listener(observation = Listener.Observation.POST)
public final class InheritedRowsListener implements LocalEntries {

  private final Cache<String, byte[]> cache;
  private final CacheMap map;
  private final Store store;
  private final Set<Address> initialMembers;

  /** Includes the segments that have moved on to a node that joined before the check was complete. */
  private final Set<Integer> everPrimary = ConcurrentHashMap.newKeySet();

  private volatile boolean membersChanged;

  InheritedRowsListener(Cache<String, byte[]> cache, CacheMap map, Store store) {
    this.cache = cache;
    this.map = map;
    this.store = store;
    this.initialMembers = Set.copyOf(topologyOf(cache).getActualMembers());
  }

  @TopologyChanged
  public void changed(TopologyChangedEvent<String, byte[]> event) {
    LocalizedCacheTopology topology = topologyOf(cache);
    membersChanged =
        membersChanged || !initialMembers.equals(Set.copyOf(topology.getActualMembers()));
    if (membersChanged) {
      everPrimary.addAll(topology.getLocalPrimarySegments());
      store.inherit(this);
    }
  }

  @Override
  public void forEach(BiConsumer<String, byte[]> action) {
    Set<Integer> segments = Set.copyOf(everPrimary);
    Optional<EvictingContainer> evicting = EvictingContainer.of(cache);
    if (evicting.isPresent()) { // reads no evicted entry of another primary owner
      for (int segment : segments) {
        evicting.get().segment(segment).ifPresent(entries -> entries.forEach(action));
      }
      return;
    }
    LocalizedCacheTopology topology = topologyOf(cache);
    map.forEachLocal((key, entry) -> {
      if (segments.contains(topology.getSegment(key))) {
        action.accept(key, entry);
      }
    });
  }

  @Override
  public byte @Nullable [] peek(String key) {
    return map.getLocal(key);
  }
}
