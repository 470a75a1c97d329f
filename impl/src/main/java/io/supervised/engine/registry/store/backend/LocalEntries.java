package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.spill.LoadedEntries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** All entries that a node has at some moment. */
@FunctionalInterface
public interface LocalEntries {
  void forEach(BiConsumer<String, byte[]> action);

  /** As {@link #forEach}, but may omit the entries that were loaded. */
  default void forEachNotIn(LoadedEntries loaded, BiConsumer<String, byte[]> action) {
    forEach(action);
  }

  /** The entry that {@link #forEach} would pass now; null if there is none, or that is not known. */
  default byte @Nullable [] peek(String key) {
    return null;
  }

  /** If this node knows that the cluster has purged a stored name: an entry that is newer than all entries of that name. */
  default Optional<byte[]> purgedBy(String key, byte[] stored) {
    return Optional.empty();
  }

  /** A copy that outlasts the data grid. */
  default LocalEntries snapshot() {
    Map<String, byte[]> copy = new HashMap<>();
    forEach(copy::put);
    return of(List.of(copy));
  }

  /** The entries of some maps, which have no key in common. */
  static LocalEntries of(List<Map<String, byte[]>> parts) {
    return new LocalEntries() {
      @Override
      public void forEach(BiConsumer<String, byte[]> action) {
        parts.forEach(part -> part.forEach(action));
      }

      @Override
      public byte @Nullable [] peek(String key) {
        return parts.stream()
            .map(part -> part.get(key))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
      }
    };
  }
}
