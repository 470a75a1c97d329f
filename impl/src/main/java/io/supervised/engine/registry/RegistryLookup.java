package io.supervised.engine.registry;

import io.supervised.engine.core.Holdings;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Reads the state and the horizon that belong to a child, wherever it was placed. Thread-safe.
 *
 * @param homeOf the segment that a name hashes to
 */
public record RegistryLookup(ChildRegistry registry, ToIntFunction<String> homeOf) {

  public int segmentOf(String child) {
    return registry.segmentOf(child).orElseGet(() -> homeOf.applyAsInt(child));
  }

  public String key(int segment, String child) {
    return segment == homeOf.applyAsInt(child) ? child : RegistryKey.placed(segment, child);
  }

  public Optional<DesiredState.Kept> state(String child) {
    return registry.state(key(segmentOf(child), child));
  }

  public TombstoneHorizon horizon(int segment) {
    return segment == Holdings.LOCAL
        ? TombstoneHorizon.NONE
        : registry.horizon(key(segment, TombstoneHorizon.NAME));
  }

  /** The {@code stateVersion} of a child's saved state; 0 if it has none. */
  public int stateVersion(String child) {
    return state(child).map(kept -> kept.state().version()).orElse(0);
  }
}
