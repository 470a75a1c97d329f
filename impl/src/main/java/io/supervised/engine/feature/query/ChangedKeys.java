package io.supervised.engine.feature.query;

import io.supervised.engine.registry.ReplicatedMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the keys that change in the copy of a segment, up to a limit. Thread-safe. */
final class ChangedKeys implements ReplicatedMap.Follower {

  private static final int MOST_KEYS = 1_024;

  private final Predicate<String> wanted;

  /** Null while any key may have changed. */
  private @Nullable Set<String> keys;

  ChangedKeys(Predicate<String> wanted) {
    this.wanted = wanted;
  }

  @Override
  public void changed(String key) {
    if (wanted.test(key)) {
      synchronized (this) {
        if (keys != null && keys.add(key) && keys.size() > MOST_KEYS) {
          keys = null;
        }
      }
    }
  }

  @Override
  public synchronized void allChanged() {
    keys = null;
  }

  /** The keys since the last call; empty if any may have changed, as at the first call. */
  synchronized Optional<Set<String>> take() {
    Optional<Set<String>> taken = Optional.ofNullable(keys);
    keys = new HashSet<>();
    return taken;
  }
}
