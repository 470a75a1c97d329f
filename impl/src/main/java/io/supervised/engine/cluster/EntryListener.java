package io.supervised.engine.cluster;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import java.io.Serializable;
import org.infinispan.Cache;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.Listener.Observation;
import org.infinispan.notifications.cachelistener.annotation.CacheEntryCreated;
import org.infinispan.notifications.cachelistener.annotation.CacheEntryModified;
import org.infinispan.notifications.cachelistener.event.CacheEntryCreatedEvent;
import org.infinispan.notifications.cachelistener.event.CacheEntryModifiedEvent;
import org.infinispan.notifications.cachelistener.filter.CacheEventFilter;

/** Forwards the entries that are written anywhere in the cluster to an observer. */
@Listener(clustered = true, observation = Observation.POST)
public final class EntryListener {

  private final ReplicatedMap.Observer observer;

  private EntryListener(ReplicatedMap.Observer observer) {
    this.observer = observer;
  }

  static void add(Cache<String, byte[]> cache, ReplicatedMap.Observer observer) {
    cache.addListener(new EntryListener(observer), withoutStates(), null);
  }

  /**
   * Runs on the owners, so that the cost of a state write does not grow with the number of nodes. It is serialized by the names of this class
   * and method, which therefore must not change.
   */
  static Filter withoutStates() {
    return (key, before, metadataBefore, after, metadataAfter, type) -> !RegistryKey.isState(key);
  }

  interface Filter extends CacheEventFilter<String, byte[]>, Serializable {}

  @CacheEntryCreated
  public void created(CacheEntryCreatedEvent<String, byte[]> event) {
    observer.written(event.getKey(), event.getValue());
  }

  @CacheEntryModified
  public void modified(CacheEntryModifiedEvent<String, byte[]> event) {
    observer.written(event.getKey(), event.getNewValue());
  }
}
