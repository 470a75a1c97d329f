package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;

import io.supervised.engine.cluster.patch.EvictingContainer;
import io.supervised.engine.registry.spill.Spiller;
import io.supervised.engine.registry.store.Store;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.infinispan.Cache;
import org.infinispan.container.DataContainer;
import org.infinispan.container.entries.CacheEntry;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.persistence.manager.PersistenceManager;
import org.infinispan.persistence.spi.InitializationContext;
import org.infinispan.persistence.spi.MarshallableEntry;
import org.infinispan.persistence.spi.NonBlockingStore;
import org.jspecify.annotations.Nullable;

/**
 * Passes every entry that this node receives to a {@link Store}; the writer waits until the store has the entry
 * or is failing. Infinispan instantiates this class but never reads from it: stored and replicated entries must
 * be compared by version, and Infinispan would just pick one.
 */
public final class WriteThroughStore
    implements NonBlockingStore<Object, Object>, EvictingContainer.Installer {

  /** The property that holds the {@link Spiller}. */
  static final String EVICTION = "eviction";

  private volatile Optional<EvictingContainer> evicting = Optional.empty();
  private volatile @Nullable Store store;
  private volatile @Nullable Executor executor;
  private volatile @Nullable DataContainer<?, ?> memory;

  /** Returns the store of a cache that is configured with one. */
  static WriteThroughStore of(Cache<?, ?> cache) {
    return ComponentRegistry.componentOf(cache, PersistenceManager.class)
        .getStores(WriteThroughStore.class)
        .iterator()
        .next();
  }

  @Override
  public Optional<EvictingContainer> evicting() {
    return evicting;
  }

  /** Starts forwarding entries to the store. */
  void forwardTo(Store target, DataContainer<?, ?> entries) {
    memory = entries;
    store = target;
  }

  @Override
  public CompletionStage<Void> start(InitializationContext context) {
    executor = context.getNonBlockingExecutor();
    // the only callback between the creation of the data container and the first state transfer
    if (context.getConfiguration().properties().get(EVICTION) instanceof Spiller eviction) {
      evicting = Optional.of(new EvictingContainer(context.getCache(), eviction));
    }
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> stop() {
    store = null;
    return CompletableFuture.completedStage(null);
  }

  @Override
  public Set<Characteristic> characteristics() {
    return EnumSet.of(Characteristic.WRITE_ONLY, Characteristic.SHAREABLE); // Infinispan changes it
  }

  @Override
  public CompletionStage<Void> write(int segment, MarshallableEntry<?, ?> entry) {
    Store target = store;
    Executor next = executor;
    // Infinispan passes no value if this node has become the primary owner of a new key while
    // the previous one executed the write. InheritedRowsListener covers that entry.
    Object value = entry.getValue();
    if (target == null || next == null || value == null) {
      return CompletableFuture.completedStage(null);
    }

    return target
        .write(String.valueOf(entry.getKey()), bytesOf(value))
        .thenRunAsync(() -> {}, next); // frees the store's thread for other writes
  }

  @Override
  public CompletionStage<Boolean> delete(int segment, Object key) {
    Store target = store;
    Executor next = executor;
    DataContainer<?, ?> entries = memory;
    // Infinispan removes the entry from memory after this call
    CacheEntry<?, ?> removed = entries == null ? null : entries.peek(key);
    return target == null || next == null || removed == null
        ? CompletableFuture.completedStage(null)
        : target
            .remove(String.valueOf(key), bytesOf(removed.getValue()))
            .thenApplyAsync(done -> true, next);
  }

  @Override
  public CompletionStage<MarshallableEntry<Object, Object>> load(int segment, Object key) {
    return CompletableFuture.completedStage(null);
  }

  /** Keeps the entries, which Infinispan would purge at each start. */
  @Override
  public CompletionStage<Void> clear() {
    return CompletableFuture.completedStage(null);
  }
}
