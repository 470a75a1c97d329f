package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.Reflection.field;

import io.supervised.engine.registry.spill.HeapEvictor;
import io.supervised.engine.registry.spill.SpillMap;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.infinispan.Cache;
import org.infinispan.commons.util.IntSets;
import org.infinispan.conflict.impl.DefaultConflictManager;
import org.infinispan.conflict.impl.InternalConflictManager;
import org.infinispan.conflict.impl.StateReceiver;
import org.infinispan.conflict.impl.StateReceiverImpl;
import org.infinispan.container.entries.InternalCacheEntry;
import org.infinispan.container.impl.AbstractDelegatingInternalDataContainer;
import org.infinispan.container.impl.DefaultSegmentedDataContainer;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.notifications.Listener;
import org.infinispan.notifications.cachelistener.annotation.TopologyChanged;
import org.infinispan.notifications.cachelistener.event.TopologyChangedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Makes Infinispan's data container consist of {@link EvictingSegment}s. Infinispan 16 has no setting for that, so this class sets fields by
 * reflection, which can go once a container is configurable. Public for Infinispan. Thread-safe.
 */
@Listener
public final class EvictingContainer {

  private final InternalDataContainer<Object, Object> container;
  private final AtomicReferenceArray<@Nullable Object> segments;
  private final Object conflicts;
  private final Field conflictTimeout;

  @SuppressWarnings("unchecked") // the declared types of these fields
  private EvictingContainer(BasicComponentRegistry components, HeapEvictor eviction)
      throws ReflectiveOperationException {
    container = components.getComponent(InternalDataContainer.class).wired();
    conflicts = components.getComponent(InternalConflictManager.class).wired();
    conflictTimeout = field(DefaultConflictManager.class, "conflictTimeout");
    segments = (AtomicReferenceArray<@Nullable Object>)
        field(DefaultSegmentedDataContainer.class, "maps").get(container);

    Object receiver = components.getComponent(StateReceiver.class).wired();
    Map<Integer, ?> requests =
        (Map<Integer, ?>) field(StateReceiverImpl.class, "requestMap").get(receiver);
    field(StateReceiverImpl.class, "dataContainer")
        .set(receiver, new RequestedSegments(requests.keySet()));

    Supplier<Object> supplier = () -> new EvictingSegment(eviction.newSegment());
    field(DefaultSegmentedDataContainer.class, "mapSupplier").set(container, supplier);
    for (int segment = 0; segment < segments.length(); segment++) {
      segments.set(segment, supplier.get());
    }
  }

  /** Must be called before the cache joins. Empty if this version of Infinispan does not allow it. */
  static Optional<EvictingContainer> install(Cache<?, ?> cache, HeapEvictor eviction) {
    try {
      return Optional.of(new EvictingContainer(
          ComponentRegistry.componentOf(cache, BasicComponentRegistry.class), eviction));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError other) {
      ClusterLog.STORE_LOG.unsupported(other.toString());
      return Optional.empty();
    }
  }

  /** Empty if the cache evicts nothing. */
  static Optional<EvictingContainer> of(Cache<?, ?> cache) {
    return cache.getCacheConfiguration().persistence().usingStores()
        ? WriteThroughStore.of(cache).evicting()
        : Optional.empty();
  }

  /** Empty if this node has no replica of the segment. */
  Optional<SpillMap> segment(int segment) {
    return segments.get(segment) instanceof EvictingSegment present
        ? Optional.of(present.entries())
        : Optional.empty();
  }

  Map<String, byte[]> snapshot(int segment) {
    return segment(segment).<Map<String, byte[]>>map(SpillMap::snapshot).orElse(Map.of());
  }

  /** A merge compares all entries within one time limit, so the limit grows by a millisecond for each. */
  @TopologyChanged
  public void extendMergeTimeout(TopologyChangedEvent<?, ?> event) throws IllegalAccessException {
    Cache<?, ?> cache = event.getCache();
    long entries = (long) container.sizeIncludingExpired()
        * cache.getCacheManager().getMembers().size();
    conflictTimeout.setLong(
        conflicts, cache.getCacheConfiguration().clustering().stateTransfer().timeout() + entries);
  }

  /** For each segment of a merge, Infinispan would read the whole container, and so the whole spill file. */
  private final class RequestedSegments
      extends AbstractDelegatingInternalDataContainer<Object, Object> {

    private final Set<Integer> requested;

    RequestedSegments(Set<Integer> requested) {
      this.requested = requested;
    }

    @Override
    protected InternalDataContainer<Object, Object> delegate() {
      return container;
    }

    @Override
    public void forEach(Consumer<? super InternalCacheEntry<Object, Object>> action) {
      requested.forEach(segment -> container.forEach(IntSets.immutableSet(segment), action));
    }
  }
}
