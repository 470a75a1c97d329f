package io.supervised.engine.cluster.patch;

import org.infinispan.Cache;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.statetransfer.OutdatedTopologyException;
import org.infinispan.util.concurrent.CommandAckCollector;

/**
 * Has a distributed cache retry the writes that still wait for their backups when the topology changes. Infinispan can miss such an
 * acknowledgement, and then holds the key until the remote timeout. Can be removed once it retries by itself. Public for Infinispan.
 */
@Listener
public final class OutdatedWriteRetrier {

  private final CommandAckCollector acknowledgements;
  private volatile int previous = -1;

  public OutdatedWriteRetrier(Cache<?, ?> cache) {
    this.acknowledgements = ComponentRegistry.componentOf(cache, CommandAckCollector.class);
  }

  @TopologyChanged
  public void changed(TopologyChangedEvent<?, ?> event) {
    if (event.isPre()) {
      previous = event
          .getCache()
          .getAdvancedCache()
          .getDistributionManager()
          .getCacheTopology()
          .getTopologyId();
    } else if (previous < event.getNewTopologyId()) {
      for (long write : acknowledgements.getPendingCommands()) {
        acknowledgements.completeExceptionally(
            write, OutdatedTopologyException.RETRY_NEXT_TOPOLOGY, previous);
      }
    }
  }
}
