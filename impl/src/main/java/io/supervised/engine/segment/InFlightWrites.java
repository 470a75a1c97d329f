package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Version;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The latest unacknowledged write for each name. The acknowledgement of a version settles all earlier writes of that
 * name. One thread changes it; any thread may read it.
 */
public final class InFlightWrites {
  private final Map<String, ChildEntry> latest = new ConcurrentHashMap<>();

  public void add(String name, ChildEntry entry) {
    latest.put(name, entry);
  }

  public Optional<ChildEntry> of(String name) {
    return Optional.ofNullable(latest.get(name));
  }

  /** Whether an acknowledgement of this version would settle a pending write. */
  public boolean isSettledBy(String name, Version version) {
    ChildEntry entry = latest.get(name);
    return entry != null && entry.written().compareTo(version) <= 0;
  }

  /** Records that a version was written or superseded. */
  public void done(String name, Version version) {
    if (isSettledBy(name, version)) {
      latest.remove(name);
    }
  }

  public void forEach(BiConsumer<String, ChildEntry> action) {
    latest.forEach(action);
  }

  public void clear() {
    latest.clear();
  }

  /** Forgets all other writes. */
  public void retain(Predicate<ChildEntry> awaited) {
    latest.values().removeIf(awaited.negate());
  }

  public boolean isEmpty() {
    return latest.isEmpty();
  }
}
