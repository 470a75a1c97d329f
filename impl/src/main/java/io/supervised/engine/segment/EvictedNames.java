package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Drops passivated children from the {@link KnownNames}, and loads them again on demand. Once a segment has evicted children, an unknown name
 * is <i>unresolved</i>: nothing may be decided about it before a lookup. Not thread-safe, except where noted.
 */
public final class EvictedNames {

  private final KnownNames names;
  private final SegmentContext context;

  /** Names that were looked up or passivated, and whether that was since the last sweep. */
  private final Map<String, Boolean> cached = new HashMap<>();

  private final Set<String> absent = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> pins = new ConcurrentHashMap<>();
  private volatile boolean inUse;
  private int estimate;

  EvictedNames(KnownNames names, SegmentContext context) {
    this.names = names;
    this.context = context;
  }

  /**
   * Records what a read of the segment has omitted.
   *
   * @param children the number of evicted children in the data grid
   * @param any whether there may be omitted children at all, in the data grid or in the archive
   */
  public void omitted(int children, boolean any) {
    estimate = children;
    if (any) {
      inUse = true;
    }
  }

  /** Whether the segment has ever had an evicted child. */
  public boolean isInUse() {
    return inUse;
  }

  /** The approximate number of evicted children. */
  public int estimate() {
    return Math.max(0, estimate);
  }

  /** The number of names that await eviction. */
  public int cached() {
    return cached.size();
  }

  /** The names whose entries a read of the segment must include even if they are evicted. For any thread. */
  public Stream<String> resolved() {
    return Stream.concat(names.all(), absent.stream());
  }

  /** Whether a name without an entry may be that of an evicted child. For any thread. */
  boolean mayInclude(String name) {
    return inUse && !absent.contains(name);
  }

  /** For any thread. */
  public boolean isUnresolved(String name) {
    return names.entry(name) == null && mayInclude(name);
  }

  void onInactive(String name, ChildEntry entry) {
    if (entry.isPassivated()) {
      context.storage().passivated(name, entry);
      if (context.storage().evicts()) {
        cached.put(name, true);
      }
    }
  }

  /** As {@link SegmentSupervisor#resolving}; {@code found} adopts an entry. */
  <T> CompletionStage<T> resolving(
      String name,
      Consumer<ChildEntry> found,
      Function<Throwable, T> unavailable,
      Supplier<CompletionStage<T>> operation) {
    pins.merge(name, 1, Integer::sum);
    cached.replace(name, true);
    return (isUnresolved(name)
            ? lookUp(name, found)
            : CompletableFuture.completedFuture(Optional.<Throwable>empty()))
        .thenCompose(failure -> failure.isEmpty()
            ? operation.get()
            : CompletableFuture.completedFuture(unavailable.apply(failure.get())))
        .whenComplete((result, thrown) ->
            pins.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1));
  }

  /** Completes with the failure of the lookup, if any. */
  private CompletionStage<Optional<Throwable>> lookUp(String name, Consumer<ChildEntry> found) {
    return context.storage().lookUp(name).handle((entry, failure) -> {
      if (failure != null) {
        SegmentLog.LOG.debugf(failure, "entry of '%s' not read", name);
        return Optional.of(failure);
      }
      if (isUnresolved(name)) { // otherwise the segment knows something newer
        entry.ifPresent(found);
        if (names.entry(name) == null) {
          absent.add(name);
          cached.put(name, true);
        } else {
          estimate--;
        }
      }
      return Optional.empty();
    });
  }

  /** Evicts the names that were not used since the previous call. */
  public void sweep() {
    cached.entrySet().removeIf(name -> !name.setValue(false) && evict(name.getKey()));
  }

  private boolean evict(String name) {
    if (pins.containsKey(name) || !context.storage().isSettled(name)) {
      return false;
    }
    absent.remove(name);
    ChildEntry entry = names.entry(name);
    if (entry != null && entry.isPassivated() && names.controller(name) == null) {
      inUse = true; // first, for other threads
      estimate++;
      names.forget(List.of(name));
    }
    return true;
  }

  /** A tombstone is purged. An operation in flight must still find its name resolved. */
  void purged(String name) {
    if (pins.containsKey(name)) {
      absent.add(name);
      cached.put(name, true);
    }
  }
}
