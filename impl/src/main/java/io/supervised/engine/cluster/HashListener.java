package io.supervised.engine.cluster;

import org.infinispan.Cache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.distribution.ch.ConsistentHash;
import org.infinispan.distribution.ch.impl.ConsistentHashFactory;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;

/** Reports the hash of the newest topology in any phase, since the core treats it only as the desired placement. */
@Listener
public final class HashListener {

  private final Cache<String, byte[]> cache;
  private final ConsistentHashFactory<ConsistentHash> factory;
  private final ClusterEvents events;

  HashListener(
      Cache<String, byte[]> cache,
      ConsistentHashFactory<ConsistentHash> factory,
      ClusterEvents events) {
    this.cache = cache;
    this.factory = factory;
    this.events = events;
  }

  @TopologyChanged
  public void changed(TopologyChangedEvent<String, byte[]> event) {
    if (!event.isPre()) {
      reportTopology();
    }
  }

  /** Reads and reports under one lock, so that an older topology is never reported after a newer one. */
  synchronized void reportTopology() {
    LocalizedCacheTopology topology = GridViews.topologyOf(cache);
    events.gridChanged(
        new HashPlacement<>(topology.getReadConsistentHash(), factory), GridViews.of(topology));
  }
}
