package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The source of the passivated children that a segment does not hold in the heap. Called on the thread of the segments.
 */
public interface NameSource {

  /** For a segment that holds all its names. */
  NameSource NONE = new NameSource() {};

  /** Reads the current entry of a name. Completes on the thread of the segments, and exceptionally if the replica may be stale. */
  default CompletionStage<Optional<ChildEntry>> lookUp(String name) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Whether passivated children are evicted at all. */
  default boolean evicts() {
    return false;
  }

  /** Whether the registry has the latest entry of a name, and no read that may return an older one is in flight. */
  default boolean isSettled(String name) {
    return false;
  }

  /** The segment has passivated a child, or has read the entry of a passivated one. */
  default void passivated(String name, ChildEntry entry) {}
}
