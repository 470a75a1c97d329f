package io.supervised.engine.registry;

import java.util.Optional;
import java.util.OptionalInt;

/** Follows a name from the segment that it hashes to, to its current segment. */
record ChildLocator(ChildRegistry registry, String child) {

  /**
   * The location of a name.
   *
   * @param segment empty for the segment that the name hashes to
   * @param entry empty if that segment has no entry for the name yet
   */
  record Location(OptionalInt segment, Optional<ChildEntry> entry) {}

  /** Returns the location; empty if the name has no entry. */
  Optional<Location> locate() {
    return registry.gridEntry(child).map(entry -> from(OptionalInt.empty(), entry));
  }

  private Location from(OptionalInt segment, ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Placed placed) {
      Optional<ChildEntry> there = in(placed.segment());
      OptionalInt next = OptionalInt.of(placed.segment());
      return there
          .filter(later -> later.moves() > entry.moves()) // terminates even with stale reads
          .map(later -> from(next, later))
          .orElseGet(() -> new Location(next, there));
    } else if (entry.desired() instanceof DesiredState.Moved moved) {
      return in(moved.segment())
          .filter(there -> there.moves() >= entry.moves())
          .map(there -> new Location(OptionalInt.of(moved.segment()), Optional.of(there)))
          .orElseGet(() -> new Location(segment, Optional.of(entry)));
    }
    return new Location(segment, Optional.of(entry));
  }

  private Optional<ChildEntry> in(int segment) {
    return registry.gridEntry(RegistryKey.placed(segment, child));
  }
}
