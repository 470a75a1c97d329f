package io.supervised.engine.segment.directory;

import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.StoredSpec;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Answers questions about passivated children from the registry. Thread-safe. */
public final class PassivatedChildren {
  private final ChildRegistry registry;
  private final ChildPager pages;

  PassivatedChildren(ChildRegistry registry, ChildPager pages) {
    this.registry = registry;
    this.pages = pages;
  }

  public boolean contains(String name) {
    return registry.of(name).filter(ChildEntry::isPassivated).isPresent();
  }

  public PassivatedPage page(@Nullable String from, int limit, SupervisorScope scope) {
    return pages.read(
        from, limit, (key, entry) -> describe(key, entry, scope), PassivatedPage::new);
  }

  public long count(SupervisorScope scope) {
    AtomicLong count = new AtomicLong();
    BiConsumer<String, ChildEntry> counter =
        (key, entry) -> describe(key, entry, scope).ifPresent(child -> count.incrementAndGet());
    if (scope
        .supervisors()
        .isEmpty()) { // all names are in this scope, so evicted ones need not be read
      OptionalLong indexed = registry.countPassivated(Set.of());
      count.addAndGet(
          indexed.isPresent() ? indexed.getAsLong() : registry.forEachResident(counter));
    } else {
      registry.forEach(counter);
    }
    return count.get();
  }

  private static Optional<PassivatedChild> describe(
      String key, ChildEntry entry, SupervisorScope scope) {
    String name = RegistryKey.name(key);
    return entry.isPassivated() && scope.has(name)
        ? Optional.of(
            new PassivatedChild(scope.local(name), entry.storedSpec().map(StoredSpec::bean)))
        : Optional.empty();
  }
}
