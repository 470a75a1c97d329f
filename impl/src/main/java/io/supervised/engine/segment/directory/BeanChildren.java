package io.supervised.engine.segment.directory;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The started children of one bean whose names have a prefix, active or passivated. It reads decisions and not reports, so a failover or a
 * passivation does not change the result. Thread-safe.
 */
public final class BeanChildren {
  private final ChildRegistry registry;
  private final int segments;
  private final List<String> beanNames;
  private final String prefix;

  BeanChildren(ChildRegistry registry, int segments, List<String> beanNames, String prefix) {
    this.registry = registry;
    this.segments = segments;
    this.beanNames = beanNames;
    this.prefix = prefix;
  }

  /** Whether an entry with this name of a bean belongs to one of these children. */
  public boolean isBean(String bean) {
    return beanNames.contains(bean);
  }

  /**
   * One page, as {@link io.supervised.Supervisor#children(String, int)}.
   *
   * @param element maps a name and its entry to an element of the page
   */
  public <T, P> P page(
      @Nullable String from,
      int limit,
      BiFunction<String, ChildEntry, T> element,
      BiFunction<List<T>, Optional<String>, P> page) {
    return new ChildPager(
            segments, registry.listings().forPage(beanNames, prefix, limit, from != null))
        .read(
            from,
            limit,
            (key, entry) -> find(key, entry).map(found -> element.apply(key, found)),
            page);
  }

  public long count() {
    Optional<Long> unplaced =
        registry.listings().countIndexed(archive -> archive.countEntities(beanNames, prefix));
    AtomicLong count = new AtomicLong(unplaced.orElse(0L));
    BiConsumer<String, ChildEntry> counter =
        (key, entry) -> find(key, entry).ifPresent(found -> count.incrementAndGet());
    if (unplaced.isEmpty()) {
      for (int segment = 0; segment < segments; segment++) {
        registry.listings().in(segment, beanNames).forEach(counter);
      }
    } else {
      registry.listings().forEachResident((key, entry) -> {
        if (isElsewhere(entry)) {
          counter.accept(key, entry);
        }
      });
    }
    return count.get();
  }

  /** A child is listed in the segment that its name hashes to, so that it appears once even while it moves. */
  private Optional<ChildEntry> find(String key, ChildEntry entry) {
    if (!key.startsWith(prefix) || RegistryKey.segment(key).isPresent()) {
      return Optional.empty();
    }
    return (isElsewhere(entry) ? registry.locate(key).entry() : Optional.of(entry))
        .filter(this::isOfBean);
  }

  private static boolean isElsewhere(ChildEntry entry) {
    return entry.desired() instanceof DesiredState.Placed
        || entry.desired() instanceof DesiredState.Moved;
  }

  private boolean isOfBean(ChildEntry entry) {
    return entry.storedSpec().filter(spec -> isBean(spec.bean())).isPresent();
  }
}
