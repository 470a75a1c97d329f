package io.supervised.engine.cluster.patch;

import io.supervised.engine.registry.spill.SpillMap;
import io.supervised.engine.registry.spill.Spiller;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.infinispan.Cache;
import org.infinispan.conflict.impl.InternalConflictManager;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.infinispan.persistence.manager.PersistenceManager;
import org.jspecify.annotations.Nullable;

/**
 * Makes Infinispan's data container consist of {@link EvictingSegment}s. Infinispan has no setting for that. Public for Infinispan. Thread-safe.
 *
 * <p>Can be removed once the maps of a data container are configurable.
 */
@Listener
public final class EvictingContainer {

  private final InternalDataContainer<Object, Object> container;
  private final AtomicReferenceArray<@Nullable Object> segments;
  private final Object conflicts;

  /** Installs the segments. Must be called before the cache joins. */
  @SuppressWarnings("unchecked") // the declared types of these fields
  public EvictingContainer(Cache<?, ?> cache, Spiller eviction) {
    BasicComponentRegistry components =
        ComponentRegistry.componentOf(cache, BasicComponentRegistry.class);
    container = components.getComponent(InternalDataContainer.class).wired();
    conflicts = components.getComponent(InternalConflictManager.class).wired();
    segments = (AtomicReferenceArray<@Nullable Object>) PrivateField.SEGMENTS.get(container);

    Supplier<Object> supplier = () -> new EvictingSegment(eviction.newSegment());
    PrivateField.SEGMENT_SUPPLIER.set(container, supplier);
    for (int segment = 0; segment < segments.length(); segment++) {
      segments.set(segment, new EvictingSegment(eviction.initialSegment(segment)));
    }
  }

  /** The store of a cache, which installs the container before any entry arrives. */
  public interface Installer {
    /** Empty if the cache evicts nothing. */
    Optional<EvictingContainer> evicting();
  }

  /** Empty if the cache evicts nothing. */
  public static Optional<EvictingContainer> of(Cache<?, ?> cache) {
    return cache.getCacheConfiguration().persistence().usingStores()
        ? ComponentRegistry.componentOf(cache, PersistenceManager.class)
            .getStores(Installer.class)
            .iterator()
            .next()
            .evicting()
        : Optional.empty();
  }

  /** Empty if this node has no replica of the segment. */
  public Optional<SpillMap> segment(int segment) {
    return segments.get(segment) instanceof EvictingSegment present
        ? Optional.of(present.entries())
        : Optional.empty();
  }

  /** Writes an entry if its key has none, and returns whether this node has exactly this entry afterwards. */
  public boolean add(int segment, String key, byte[] entry) {
    return segments.get(segment) instanceof EvictingSegment present && present.add(key, entry);
  }

  public Map<String, byte[]> snapshot(int segment) {
    return segment(segment).<Map<String, byte[]>>map(SpillMap::snapshot).orElse(Map.of());
  }

  /** A merge compares all entries within one time limit, so the limit grows by a millisecond for each. */
  @TopologyChanged
  public void extendMergeTimeout(TopologyChangedEvent<?, ?> event) {
    Cache<?, ?> cache = event.getCache();
    long entries = (long) container.sizeIncludingExpired()
        * cache.getCacheManager().getMembers().size();
    PrivateField.CONFLICT_TIMEOUT.set(
        conflicts, cache.getCacheConfiguration().clustering().stateTransfer().timeout() + entries);
  }
}
